#include "CBytes.h"

#include <errno.h>
#include <malloc.h>
#include <stdlib.h>

static void (*exhausted)(void);
void cbytes_when_exhausted(void (*end)(void)) { exhausted = end; }

/* The Swift runtime aborts with a stack trace when an allocation fails, and offers no hook. These wrappers around
   glibc's allocator see the failure first. Sanitizers bring their own allocator. */
#if defined(__GLIBC__) && !__has_feature(address_sanitizer) && !__has_feature(thread_sanitizer)
extern void *__libc_malloc(size_t);
extern void __libc_free(void *);
extern void *__libc_calloc(size_t, size_t);
extern void *__libc_realloc(void *, size_t);
extern void *__libc_memalign(size_t, size_t);

static inline void *given(void *memory, size_t count) {
  if (__builtin_expect(!memory && count && exhausted, 0)) exhausted();
  return memory;
}

/* A thread keeps freed blocks for its next allocations, at most 4 MB. glibc's own cache has seven blocks of each
   size, which one operation's short-lived arrays exceed, and only an environment variable can enlarge it.
   A block in bin n has at least 16 n + 8 bytes, which are the sizes of glibc. */
enum { bin_count = 129, bytes_per_bin = 32768 };
static __thread __attribute__((tls_model("initial-exec"))) struct {
  void *first;
  size_t free_places;
} bins[bin_count];

/* The main thread opens its bins at startup. A thread that never does so has no places. */
__attribute__((constructor)) void cbytes_open_bins(void) {
  for (size_t bin = 1; bin < bin_count; bin++) bins[bin].free_places = bytes_per_bin / (16 * bin);
}

void cbytes_close_bins(void) {
  for (size_t bin = 1; bin < bin_count; bin++) {
    for (void **block; (block = bins[bin].first); __libc_free(block)) bins[bin].first = *block;
    bins[bin].free_places = 0;
  }
}

void *malloc(size_t count) {
  const size_t bin = count <= 8 ? 1 : (count - 9) / 16 + 1;
  if (bin >= bin_count || !bins[bin].first) return given(__libc_malloc(count), count);
  void **const block = bins[bin].first;
  bins[bin].first = *block;
  bins[bin].free_places++;
  return block;
}

void free(void *memory) {
  if (!memory) return;
  const size_t bin = (malloc_usable_size(memory) - 8) / 16;
  if (bin >= bin_count || !bins[bin].free_places) {
    __libc_free(memory);
    return;
  }
  *(void **)memory = bins[bin].first;
  bins[bin].first = memory;
  bins[bin].free_places--;
}

void *calloc(size_t number, size_t size) { return given(__libc_calloc(number, size), number && size); }
void *realloc(void *memory, size_t count) { return given(__libc_realloc(memory, count), count); }
void *aligned_alloc(size_t alignment, size_t count) { return given(__libc_memalign(alignment, count), count); }
int posix_memalign(void **memory, size_t alignment, size_t count) {
  if (alignment % sizeof(void *) || alignment & (alignment - 1) || !alignment) return EINVAL;
  void *const made = given(__libc_memalign(alignment, count), count);
  if (!made && count) return ENOMEM;
  *memory = made;
  return 0;
}
#else
void cbytes_open_bins(void) {}
void cbytes_close_bins(void) {}
#endif
