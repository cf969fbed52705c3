/** Preloaded into a server. Each of its threads then adds the paths of the files that it loads to the file `$MODULE_LIST`. */
import { register } from 'node:module'

const hooks = `
import { appendFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
export function load(url, context, next) {
  if (url.startsWith('file:')) appendFileSync(process.env.MODULE_LIST, fileURLToPath(url) + '\\n')
  return next(url, context)
}`
register(`data:text/javascript,${encodeURIComponent(hooks)}`)
