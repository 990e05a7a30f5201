// The built-in pattern files and their compiled tables, embedded with #embed.
#ifndef CPATTERNS_H
#define CPATTERNS_H

#include <stddef.h>

typedef struct {
  const char *_Nonnull name;
  const unsigned char *_Nonnull bytes;
  size_t size;
} embedded_file;

size_t embedded_pattern_file_count(void);

// Returns a YAML file. `index` must be less than the count.
embedded_file embedded_pattern_file(size_t index);

embedded_file embedded_pattern_tables(void);

#endif
