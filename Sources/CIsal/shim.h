#ifndef NACOSCOPE_CISAL_SHIM_H
#define NACOSCOPE_CISAL_SHIM_H
#include <isa-l.h>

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
#endif
