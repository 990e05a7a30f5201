#ifndef NACOSCOPE_CISAL_STATIC_H
#define NACOSCOPE_CISAL_STATIC_H
#include <stddef.h>
#include <stdint.h>
#include <zlib.h>

/* Implements the part of ISA-L that `GzipDecompressor` and `GzipCompressor` use with zlib, because Debian has no static
   ISA-L. Names and semantics follow igzip_lib.h 2.30, so both builds share the Swift code. It decompresses half as
   fast, and compresses a fifth as fast. */

#define ISAL_GZIP 1
#define ISAL_NEED_DICT 6

enum isal_block_state { ISAL_BLOCK_NEW_HDR, ISAL_BLOCK_FINISH };

struct inflate_state {
  uint8_t *next_out;
  uint32_t avail_out;
  uint8_t *next_in;
  uint32_t avail_in;
  enum isal_block_state block_state;
  /* Always gzip here. */
  uint32_t crc_flag;
  z_stream stream;
};

void isal_inflate_init(struct inflate_state *state);
void isal_inflate_reset(struct inflate_state *state);

/* Returns 0, or a negative value for invalid gzip data or a wrong checksum. */
int isal_inflate(struct inflate_state *state);

/* zlib returns all bytes that it inflated before an error, so none are held back. */
static inline size_t cisal_held_count(const struct inflate_state *state) { return 0; }
static inline const uint8_t *cisal_held(const struct inflate_state *state) { return NULL; }

void cisal_end(struct inflate_state *state);

struct isal_zstream {
  uint8_t *next_in;
  uint32_t avail_in;
  uint8_t *next_out;
  uint32_t avail_out;
  uint16_t end_of_stream;
  z_stream stream;
};

/* Returns a stream that writes gzip, or NULL. */
struct isal_zstream *cisal_deflate_new(void);
/* Returns 0, or a negative value for an invalid stream. */
int isal_deflate(struct isal_zstream *state);
void cisal_deflate_free(struct isal_zstream *state);
#endif
