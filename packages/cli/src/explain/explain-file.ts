import type { AreaExplanationBody, ExplainRequest, ExplanationBody } from '@windrose/api'
import { explainFromFile } from '@windrose/what-if'
import { fromConfiguration } from '../what-if/from-configuration.ts'

/** `windrose explain --current FILE`. It is loaded only then, because it needs all the code that answers a query. */
export function explainFile(file: string, question: ExplainRequest): Promise<ExplanationBody | AreaExplanationBody> {
  return fromConfiguration(() => explainFromFile(file, question))
}
