#ifndef NACOSCOPE_CARCHIVE_SHIM_H
#define NACOSCOPE_CARCHIVE_SHIM_H
#include <archive.h>
#include <archive_entry.h>
#include <locale.h>

/* A function, because AE_IFREG is a cast expression Swift cannot import. */
static inline int carchive_is_file(struct archive_entry *entry) {
  return archive_entry_filetype(entry) == AE_IFREG && archive_entry_hardlink(entry) == NULL;
}

static inline int carchive_is_directory(struct archive_entry *entry) {
  return archive_entry_filetype(entry) == AE_IFDIR;
}

/* libarchive converts the UTF-16 names of 7z to the encoding of the thread's locale. */
static inline int carchive_next_header_in_utf8(struct archive *archive, struct archive_entry **entry) {
  locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", (locale_t)0);
  locale_t previous = uselocale(utf8);
  int code = archive_read_next_header(archive, entry);
  uselocale(previous);
  if (utf8) freelocale(utf8);
  return code;
}

/* Swift cannot call a variadic function. */
static inline void carchive_set_errno(struct archive *archive, int number) { archive_set_error(archive, number, NULL); }
#endif
