/**
 * Preloaded into a server, to plant bugs. They are triggered by the first letters of a query's name:
 *
 *   buggy   throws when the response is half written, and at the start of a zone transfer
 *   fatal   throws past the exception barrier, which crashes the thread
 *   hangs   keeps the thread busy for ever
 */
import { register } from 'node:module'

const hooks = `
const begins = (word, packet = 'exchange.packet') =>
  [...word].map((letter, i) => packet + '[' + (13 + i) + '] === ' + letter.charCodeAt(0)).join(' && ')
const fatal = 'if (' + begins('fatal') + ') throw new Error("a packet too strange");'
const bug = 'throw new Error("a planted bug");'
export async function load(url, context, next) {
  const module = await next(url, context)
  // Restarted threads run the server's own copy of the program.
  if (!url.includes('/dist/bundle/') && !url.includes('/program-')) return module
  const source = String(module.source)
    .replace(/\\nfunction parseQuery\\(exchange[^)]*\\) {/, '$&' + fatal + 'while (' + begins('hangs') + ');')
    .replace(/\\n  fail\\(exchange, error\\) {/, '$&' + fatal)
    .replace(/\\nfunction movePointers\\(exchange[^)]*\\) {/, '$& if (' + begins('buggy') + ')' + bug)
    .replace(/\\nfunction sendZone\\(query[^)]*\\) {/, '$& if (' + begins('buggy', 'query') + ')' + bug)
  return { ...module, source }
}`
register(`data:text/javascript,${encodeURIComponent(hooks)}`)
