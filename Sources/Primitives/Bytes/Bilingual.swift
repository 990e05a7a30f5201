/// A text for users in both languages.
package typealias Bilingual = (en: String, zh: String)
