import { isAbsolute } from 'node:path'
import * as z from 'zod'

/* The fields of requests that bring a candidate configuration or recorded queries. */

/** The description of a field that has recorded queries. */
export const RECORDED = 'recorded queries, one per line'
/** The field that names a candidate's main file. */
export const configuration = z
  .string()
  .max(4096)
  .describe('the absolute path of a configuration on the server; with "files", the name of one of them')
/** The field that has a candidate's files, by path. */
export const files = z
  .record(z.string().max(4096), z.string())
  .optional()
  .describe(
    'the texts of a configuration and of the files that it names, by path; missing files are taken from the active configuration',
  )

/**
 * Whether a request names its main file well: among the sent files, or by an absolute path. A relative path would depend on where the
 * server was started.
 */
export function namesConfiguration({
  config,
  files,
}: {
  config?: string | undefined
  files?: object | undefined
}): boolean {
  if (files !== undefined) return config !== undefined && Object.hasOwn(files, config)
  return config === undefined || isAbsolute(config)
}
/** Where the error of `namesConfiguration` is reported. */
export const NO_CONFIGURATION = { path: ['config'] }

/** The size limit of an upload: enough for half a million recorded queries. */
export const UPLOAD_KIB = 32 * 1024
