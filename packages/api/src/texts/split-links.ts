/** Splits a text, such as the attribution of a database, into its HTTPS links and the words between them. */
export function splitLinks(text: string): readonly { readonly text: string; readonly isLink: boolean }[] {
  return text.split(/(https:\/\/[\w./-]*[\w/])/).map((part, index) => ({ text: part, isLink: index % 2 === 1 }))
}
