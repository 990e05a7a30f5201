#include "CIsal.h"

#include <stdlib.h>
#include <string.h>

/* 15: the largest window; 16: gzip. Source: zlib.h, inflateInit2. */
enum { GZIP_WINDOW = 15 + 16 };

void isal_inflate_init(struct inflate_state *state) {
  memset(state, 0, sizeof *state);
  inflateInit2(&state->stream, GZIP_WINDOW);
}

void isal_inflate_reset(struct inflate_state *state) {
  inflateReset(&state->stream);
  state->block_state = ISAL_BLOCK_NEW_HDR;
}

int isal_inflate(struct inflate_state *state) {
  z_stream *stream = &state->stream;
  stream->next_in = state->next_in;
  stream->avail_in = state->avail_in;
  stream->next_out = state->next_out;
  stream->avail_out = state->avail_out;
  int code = inflate(stream, Z_NO_FLUSH);
  state->next_in = stream->next_in;
  state->avail_in = stream->avail_in;
  state->next_out = stream->next_out;
  state->avail_out = stream->avail_out;
  if (code == Z_STREAM_END) state->block_state = ISAL_BLOCK_FINISH;
  /* Z_BUF_ERROR only means that more input or output space is needed. */
  return code == Z_OK || code == Z_STREAM_END || code == Z_BUF_ERROR ? 0 : -1;
}

void cisal_end(struct inflate_state *state) { inflateEnd(&state->stream); }

/* This level makes logs as small as ISA-L does, in under half the time of zlib's default. */
enum { DEFLATE_LEVEL = 3, DEFAULT_MEMORY_LEVEL = 8 };

struct isal_zstream *cisal_deflate_new(void) {
  struct isal_zstream *state = calloc(1, sizeof *state);
  if (state && deflateInit2(&state->stream, DEFLATE_LEVEL, Z_DEFLATED, GZIP_WINDOW, DEFAULT_MEMORY_LEVEL,
                            Z_DEFAULT_STRATEGY) == Z_OK)
    return state;
  free(state);
  return NULL;
}

int isal_deflate(struct isal_zstream *state) {
  z_stream *stream = &state->stream;
  stream->next_in = state->next_in;
  stream->avail_in = state->avail_in;
  stream->next_out = state->next_out;
  stream->avail_out = state->avail_out;
  int code = deflate(stream, state->end_of_stream ? Z_FINISH : Z_NO_FLUSH);
  state->next_in = stream->next_in;
  state->avail_in = stream->avail_in;
  state->next_out = stream->next_out;
  state->avail_out = stream->avail_out;
  return code == Z_STREAM_ERROR ? -1 : 0;
}

void cisal_deflate_free(struct isal_zstream *state) {
  deflateEnd(&state->stream);
  free(state);
}
