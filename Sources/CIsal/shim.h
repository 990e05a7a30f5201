#ifndef NACOSCOPE_CISAL_SHIM_H
#define NACOSCOPE_CISAL_SHIM_H
#include <isa-l.h>
#include <stdlib.h>

/* Access the bytes that were inflated before an error but not returned. Swift cannot import an array as large as
   tmp_out_buffer. Source: isal_inflate in igzip_inflate.c 2.30, which returns with data left there. */
static inline size_t cisal_held_count(const struct inflate_state *state) {
  int32_t count = state->tmp_out_valid - state->tmp_out_processed;
  return count > 0 ? (size_t)count : 0;
}
static inline const uint8_t *cisal_held(const struct inflate_state *state) {
  return state->tmp_out_buffer + state->tmp_out_processed;
}

/* Frees the state's resources. Only the zlib version in Sources/CIsalStatic has any. */
static inline void cisal_end(struct inflate_state *state) {}

/* Returns a stream that writes gzip, or NULL. Level 3 takes eight times as long, and saves under a tenth. */
static inline struct isal_zstream *cisal_deflate_new(void) {
  struct isal_zstream *stream = calloc(1, sizeof *stream + ISAL_DEF_LVL2_DEFAULT);
  if (!stream) return NULL;
  isal_deflate_init(stream);
  stream->gzip_flag = IGZIP_GZIP;
  stream->level = 2;
  stream->level_buf = (uint8_t *)(stream + 1);
  stream->level_buf_size = ISAL_DEF_LVL2_DEFAULT;
  return stream;
}
static inline void cisal_deflate_free(struct isal_zstream *stream) { free(stream); }
#endif
