/**
 * Release 3ca5e60c has the file of a source's list, and the time of its content, only in the author:
 * `targets.json of 2026-01-02T03:04:05.678Z`. It reads them there too. The time is in epoch milliseconds.
 */
export function readEarlierContent(author: string): { readonly file: string; readonly at: number } | undefined {
  const [, file, time = ''] = /^(.*) of (.{24})$/s.exec(author) ?? []
  const at = Date.parse(time)
  return file === undefined || Number.isNaN(at) ? undefined : { file, at }
}
