#define _GNU_SOURCE
#include "CBytes.h"

#include <malloc.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <unistd.h>

#ifdef NACOSCOPE_STATIC
/* At startup the Swift runtime looks for its backtrace program, and aborts if dladdr(3) cannot locate the
   executable, as in a static build without /proc. This override reports that there is no such program. Source:
   stdlib/public/runtime/Paths.cpp of Swift 6.3. */
const char *swift_copyAuxiliaryExecutablePath(const char *name) { return NULL; }
#endif

/* glibc passes argc and argv to constructors. */
static const char *const *command_line;
__attribute__((constructor)) static void keep_command_line(int count, const char *const *words) { command_line = words; }
const char *const *cbytes_command_line(void) { return command_line; }

uint64_t cbytes_secrets[2] = {0x9E3779B97F4A7C15, 0xE7037ED1A0B428DB};

void cbytes_draw_secrets(void) {
  if (getrandom(cbytes_secrets, sizeof cbytes_secrets, GRND_NONBLOCK) == sizeof cbytes_secrets) return;
  /* If getrandom fails (seccomp, early boot), use the 16 random bytes that the kernel gives every process. */
  const void *given = (const void *)getauxval(AT_RANDOM);
  if (given) memcpy(cbytes_secrets, given, sizeof cbytes_secrets);
}

const void *cbytes_memmem(const void *hay, size_t hay_count, const void *needle, size_t needle_count) {
#if defined(__SSE2__)
  /* glibc builds a table first, which is slower than scanning one line for the needle's first and last byte. */
  if (needle_count > 0 && hay_count >= needle_count + 15 && hay_count <= 4096) {
    const char *bytes = hay, *word = needle;
    const __m128i first = _mm_set1_epi8(word[0]), last = _mm_set1_epi8(word[needle_count - 1]);
    const size_t end = hay_count - needle_count - 15;
    for (size_t at = 0;; at = at + 16 < end ? at + 16 : end) {
      const __m128i a = _mm_cmpeq_epi8(first, _mm_loadu_si128((const __m128i *)(bytes + at)));
      const __m128i b = _mm_cmpeq_epi8(last, _mm_loadu_si128((const __m128i *)(bytes + at + needle_count - 1)));
      for (unsigned hits = _mm_movemask_epi8(_mm_and_si128(a, b)); hits; hits &= hits - 1) {
        const char *hit = bytes + at + __builtin_ctz(hits);
        if (memcmp(hit, word, needle_count) == 0) return hit;
      }
      if (at == end) return NULL;
    }
  }
#endif
  if (hay_count < needle_count) return NULL;
  if (needle_count > 0 && hay_count < needle_count + 15) {
    for (const char *at = hay; at + needle_count <= (const char *)hay + hay_count; at++) {
      if (*at == *(const char *)needle && memcmp(at, needle, needle_count) == 0) return at;
    }
    return NULL;
  }
  return memmem(hay, hay_count, needle, needle_count);
}

const void *cbytes_memrchr(const void *bytes, int byte, size_t count) {
  return memrchr(bytes, byte, count);
}

int cbytes_share_heap(void) {
  return mallopt(M_ARENA_MAX, 1);
}

/* The part of the heap for which huge pages were requested. */
static void *huge_start;
static size_t huge_size;

int cbytes_widen_heap(size_t step, size_t largest) {
  if (!mallopt(M_TOP_PAD, (int)step) || !mallopt(M_TRIM_THRESHOLD, (int)step) ||
      !mallopt(M_MMAP_THRESHOLD, (int)largest))
    return 0;
  /* Force the heap to grow by allocating more than its initial size. */
  const uintptr_t before = (uintptr_t)sbrk(0);
  void *volatile room = malloc(256 << 10);
  free(room);
  const uintptr_t huge = 2 << 20, end = (uintptr_t)sbrk(0) & ~(huge - 1), start = (before + huge - 1) & ~(huge - 1);
  if (end <= start) return 0;
  huge_start = (void *)start;
  huge_size = end - start;
  return madvise(huge_start, huge_size, MADV_HUGEPAGE) == 0;
}

void cbytes_trim_heap(void) {
  /* Otherwise khugepaged fills the returned pages in again. */
  if (huge_size) madvise(huge_start, huge_size, MADV_NOHUGEPAGE);
  huge_size = 0;
  /* Each block in a bin would keep its page. */
  cbytes_close_bins();
  cbytes_open_bins();
  malloc_trim(0);
}

enum { stack_room = 1 << 20 };

__attribute__((noinline)) static void reach_down(void) {
  /* Touching the lowest byte makes the kernel extend the stack. */
  volatile char room[stack_room];
  room[0] = 0;
}

int cbytes_widen_stack(void) {
  /* Probe with mmap, which can fail safely; a failure to grow the stack kills the process. */
  void *room = mmap(NULL, 2 * stack_room, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (room == MAP_FAILED) return 0;
  munmap(room, 2 * stack_room);
  reach_down();
  return 1;
}

/* Stores the position of each set bit plus `shift`, and returns the count. */
static inline size_t put_marks(uint64_t marks, int32_t shift, int32_t *places) {
  size_t found = 0;
  for (; marks; marks &= marks - 1) places[found++] = shift + __builtin_ctzll(marks);
  return found;
}

static size_t line_feeds(const uint8_t *at, size_t count, int32_t shift, int32_t *places) {
  size_t found = 0, i = 0;
  for (; i + 64 <= count; i += 64) found += put_marks(cbytes_marks(at + i, '\n', '\n'), shift + (int32_t)i, places + found);
  for (; i < count; i++)
    if (at[i] == '\n') places[found++] = shift + (int32_t)i;
  return found;
}

#if defined(__x86_64__)
#include <immintrin.h>

__attribute__((target("avx2,bmi"))) static size_t line_feeds_by_32(
    const uint8_t *at, size_t count, int32_t shift, int32_t *places) {
  const __m256i feed = _mm256_set1_epi8('\n');
  const size_t whole = count & ~(size_t)63;
  int32_t *next = places;
#pragma unroll 4
  for (size_t i = 0; i < whole; i += 64) {
    const __m256i one = _mm256_cmpeq_epi8(_mm256_loadu_si256((const __m256i *)(at + i)), feed);
    const __m256i other = _mm256_cmpeq_epi8(_mm256_loadu_si256((const __m256i *)(at + i + 32)), feed);
    uint64_t marks = (uint64_t)(uint32_t)_mm256_movemask_epi8(other) << 32 | (uint32_t)_mm256_movemask_epi8(one);
    for (; marks; marks &= marks - 1) *next++ = shift + (int32_t)i + __builtin_ctzll(marks);
  }
  return (size_t)(next - places) + line_feeds(at + whole, count - whole, shift + (int32_t)whole, next);
}

size_t cbytes_line_feeds(const void *at, size_t count, int32_t shift, int32_t *places) {
  return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi")
      ? line_feeds_by_32(at, count, shift, places)
      : line_feeds(at, count, shift, places);
}
#else
size_t cbytes_line_feeds(const void *at, size_t count, int32_t shift, int32_t *places) {
  return line_feeds(at, count, shift, places);
}
#endif
