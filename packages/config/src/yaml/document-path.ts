/** Where a value is inside a document: keys and positions from the root. */
export type DocumentPath = readonly (string | number)[]

/** Formats a path as `services.web.pools.fra[1]`. A key that is not a plain word stands in brackets: `zones["example.com"]`. */
export function formatPath(path: DocumentPath): string {
  let text = ''
  for (const segment of path) {
    if (typeof segment === 'number') text += `[${segment}]`
    else if (PLAIN_WORD.test(segment)) text += text === '' ? segment : `.${segment}`
    else text += `[${JSON.stringify(segment)}]`
  }
  return text
}

const PLAIN_WORD = /^[A-Za-z0-9_-]+$/
