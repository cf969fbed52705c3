import { type AreaExplanationBody, ExplainRequest, type ExplanationBody, parseRequest } from '@windrose/api'
import { createTable } from '@windrose/fleet'
import { buildSnapshot, compileEverything, Geographies } from '@windrose/snapshot'
import { fillHealth, UP } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import { CLOCK } from './clock.ts'
import { presentFromFile, type WhatIfRefusal } from './compare-states.ts'
import { DatabaseReaders, explainQuestion } from './explain.ts'
import type { AreaQuestion } from './explain-area/explain-area.ts'
import { runExplainArea } from './explain-area/run-explain-area.ts'
import { questionOfRequest } from './explain-request.ts'

/** Explains an answer with every endpoint up. */
export async function explainCompiled(
  file: string,
  request: ExplainRequest,
): Promise<ExplanationBody | AreaExplanationBody | WhatIfRefusal> {
  const read = parseRequest(ExplainRequest, request)
  if ('problem' in read) return read
  const { name } = read.value
  if (name === undefined) return { problem: 'name missing: expected a domain name' }
  const question = questionOfRequest(read.value, name)
  if ('area' in question) return explainAreaCompiled(file, question)
  const compiled = await compileEverything(realMachine, { file })
  if ('refusal' in compiled) return compiled
  const table = createTable(compiled.configuration)
  fillHealth(table.health, UP)
  const explanation = explainQuestion(
    question,
    { snapshot: buildSnapshot(compiled, table), ...compiled },
    new DatabaseReaders(),
  )
  return explanation ?? { problem: 'this question does not fit into a DNS message' }
}

async function explainAreaCompiled(file: string, question: AreaQuestion): Promise<AreaExplanationBody | WhatIfRefusal> {
  const geographies = new Geographies(realMachine)
  const present = await presentFromFile(file, geographies, CLOCK.now())
  return 'refusal' in present ? present : runExplainArea(present, question, geographies)
}
