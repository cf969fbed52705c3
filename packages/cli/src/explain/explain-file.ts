import type { ExplainRequest } from '@windrose/api'
import { explainFromFile } from '@windrose/what-if'
import { print, printJson } from '../output.ts'
import { fromConfiguration } from '../what-if/from-configuration.ts'
import { explanationText } from './show-explanation.ts'

/** `windrose explain --current FILE`: explains an answer of a configuration with every endpoint up. */
export async function explainFile(file: string, question: ExplainRequest, json: boolean): Promise<void> {
  const explanation = await fromConfiguration(() => explainFromFile(file, question))
  if (json) printJson(explanation)
  else print(explanationText(explanation))
}
