import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { maySendSecret, readConfiguration } from '@windrose/config'
import { CommandFailure, reportProblems } from '@windrose/terminal'
import { FLEET_FOLDER } from '../folder/layout.ts'
import { VALUES_FILE } from './cluster-folder.ts'
import type { SecretFiles } from './secret-file.ts'
import type { ChartValues } from './values-file.ts'

/** Runs the code of `windrose check` on the files that the pods of a cluster get. Returns its warnings. Throws a CommandFailure. */
export async function checkCluster(site: string, values: ChartValues, secret: SecretFiles): Promise<readonly string[]> {
  const texts = [values.configuration, ...Object.values(values.zones)]
  const [foreign] = /\/etc\/windrose-(?:secrets|dnssec)|\/var\/lib\/windrose/.exec(texts.join()) ?? []
  if (foreign !== undefined) return [`the configuration is not checked here, because only the pods have ${foreign}`]
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'windrose-'))
  const folder = temporary.path
  const files = { ...secret, ...values.zones, 'windrose.yaml': values.configuration }
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content, { mode: 0o600 })
  const { configuration, problems } = await readConfiguration(join(folder, 'windrose.yaml'))
  if (configuration !== undefined) {
    const warnings = problems.map(({ message, hint }) => [message, hint ?? []].flat().join('; '))
    const guarded = values.controller.networks.length === 0 ? configuration.checks.find(maySendSecret) : undefined
    if (guarded === undefined) return warnings
    const remedy = `list the networks of its load balancers as controller.networks in ${site}/${VALUES_FILE}`
    return [
      ...warnings,
      `the check "${guarded.name}" may send a secret, so ${site} can add no new address to its services: ${remedy}`,
    ]
  }
  const inFolder = (problem: (typeof problems)[number]): typeof problem => {
    const name = basename(problem.position.file)
    const file = name === 'windrose.yaml' ? `"configuration" in ${site}/${VALUES_FILE}` : `${FLEET_FOLDER}/${name}`
    return { ...problem, position: { ...problem.position, file } }
  }
  reportProblems(problems.map(inFolder))
  throw new CommandFailure(`the configuration of ${site} is not valid; nothing has changed`)
}
