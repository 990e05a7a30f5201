#ifndef NACOSCOPE_CBYTES_H
#define NACOSCOPE_CBYTES_H

#include <stddef.h>
#include <stdint.h>
#if defined(__SSE2__)
#include <emmintrin.h>
#endif

/* The seeds of `PackedBytes.secretHash`. They are fixed until `cbytes_draw_secrets` randomises them, which must
   precede any hashing. */
extern uint64_t cbytes_secrets[2];
static inline uint64_t cbytes_secret(int which) { return cbytes_secrets[which]; }
void cbytes_draw_secrets(void);

/* Sets the handler for a failed allocation. It must not return. */
void cbytes_when_exhausted(void (*end)(void));

/* Prefetch hints, which Swift lacks. */
static inline void cbytes_prefetch(const void *address) { __builtin_prefetch(address, 0, 3); }
static inline void cbytes_prefetch_for_write(const void *from, size_t behind) {
  /* Use integer arithmetic, because the address may be outside any allocation. */
  __builtin_prefetch((const void *)((uintptr_t)from + behind), 1, 3);
}

/* Bit i is set when byte i of the 64 at `at` is `one` or `other`: Swift's vectors give no such mask. */
static inline uint64_t cbytes_marks(const void *at, uint8_t one, uint8_t other) {
  uint64_t marks = 0;
#if defined(__SSE2__)
  const __m128i a = _mm_set1_epi8((char)one), b = _mm_set1_epi8((char)other);
  for (int i = 0; i < 4; i++) {
    const __m128i v = _mm_loadu_si128((const __m128i *)at + i);
    const __m128i hit = _mm_or_si128(_mm_cmpeq_epi8(v, a), _mm_cmpeq_epi8(v, b));
    marks |= (uint64_t)(uint16_t)_mm_movemask_epi8(hit) << (16 * i);
  }
#else
  const uint8_t *bytes = at;
  for (int i = 0; i < 64; i++) marks |= (uint64_t)(bytes[i] == one || bytes[i] == other) << i;
#endif
  return marks;
}

/* Returns the offset of the first `byte` in the 16 bytes at `at`, or 16 if there is none. */
static inline long cbytes_first16(const void *at, uint8_t byte) {
#if defined(__SSE2__)
  const __m128i v = _mm_loadu_si128((const __m128i *)at);
  return __builtin_ctz((unsigned)_mm_movemask_epi8(_mm_cmpeq_epi8(v, _mm_set1_epi8((char)byte))) | 1u << 16);
#else
  const uint8_t *bytes = at;
  long i = 0;
  while (i < 16 && bytes[i] != byte) i++;
  return i;
#endif
}

/* Returns the offset of the first byte below `least` in the 16 bytes at `at`, or 16 if there is none. */
static inline long cbytes_below16(const void *at, uint8_t least) {
#if defined(__SSE2__)
  const __m128i v = _mm_loadu_si128((const __m128i *)at);
  const __m128i others = _mm_cmpeq_epi8(_mm_max_epu8(v, _mm_set1_epi8((char)least)), v);
  return __builtin_ctz(~(unsigned)_mm_movemask_epi8(others));
#else
  const uint8_t *bytes = at;
  long i = 0;
  while (i < 16 && bytes[i] >= least) i++;
  return i;
#endif
}

/* Whether the 16 bytes at `a` and at `b` are the same. */
static inline _Bool cbytes_same16(const void *a, const void *b) {
#if defined(__SSE2__)
  const __m128i v = _mm_loadu_si128((const __m128i *)a), w = _mm_loadu_si128((const __m128i *)b);
  return _mm_movemask_epi8(_mm_cmpeq_epi8(v, w)) == 0xFFFF;
#else
  return __builtin_memcmp(a, b, 16) == 0;
#endif
}

/* Stores the offset plus `shift` of each line feed in the `count` bytes at `at`, and returns their number. `places`
   needs space for `count` entries. One call covers many lines, so it can afford to select the widest vector
   instructions. */
size_t cbytes_line_feeds(const void *at, size_t count, int32_t shift, int32_t *places);

/* Wrappers, because glibc declares these only under _GNU_SOURCE, which Swift cannot define. */
const void *cbytes_memmem(const void *hay, size_t hay_count, const void *needle, size_t needle_count);
const void *cbytes_memrchr(const void *bytes, int byte, size_t count);

/* Returns the NULL-terminated argv of the process. */
const char *const *cbytes_command_line(void);

/* Lets the calling thread keep freed blocks for its next allocations. It must close its bins before it ends. */
void cbytes_open_bins(void);
void cbytes_close_bins(void);

/* Limits malloc to one arena and returns 1 on success. Swift's Glibc module lacks malloc.h. */
int cbytes_share_heap(void);

/* Reserves a megabyte of address space for the stack. Returns 0 if the system refuses. */
int cbytes_widen_stack(void);

/* Makes the heap grow by `step` bytes at a time and serve allocations up to `largest`, and requests huge pages for
   the first step. Returns 0 if the allocator does not use the brk heap or the kernel lacks huge pages. */
int cbytes_widen_heap(size_t step, size_t largest);

/* Gives the free pages of the heap back to the system. */
void cbytes_trim_heap(void);

#endif
