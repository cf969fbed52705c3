import { type CompileRequest, compileRequest } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'

/** What the compile thread loads for its first task. A lazy import of the package would load all of it. */
export function compile(request: CompileRequest): Promise<unknown> {
  return compileRequest(realMachine, request)
}
