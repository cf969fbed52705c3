import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describeFileError, replaceFileSync } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { agentAt, machineOf } from '../folder/member.ts'
import type { NewFile } from '../folder/write-new-files.ts'
import { type FleetStep, step } from '../steps/step.ts'
import { type ClusterMember, SECRET_FILE, VALUES_FILE } from './cluster-folder.ts'

/* How the files of the folder get to their places. windrose itself contacts no cluster. */

/** The files whose content is new. */
export function listChanged(dir: string, files: readonly NewFile[]): readonly NewFile[] {
  return files.filter(({ path, text }) => {
    const file = join(dir, path)
    return !existsSync(file) || !readFileSync(file).equals(Buffer.from(text))
  })
}

/** Returns the paths of the files that have changed. Throws a CommandFailure. */
export function writeDerived(dir: string, files: readonly NewFile[]): string[] {
  return listChanged(dir, files).map(({ path, text, isSecret }) => {
    const file = join(dir, path)
    try {
      mkdirSync(dirname(file), { recursive: true })
      replaceFileSync(file, text, { mode: isSecret ? 0o600 : 0o644 })
    } catch (error) {
      throw new CommandFailure(
        `cannot write ${file}: ${describeFileError(error)}. Repair that, and run "windrose fleet sync"`,
      )
    }
    return path
  })
}

/** The step that installs the chart in each cluster. */
export function installStep(clusters: readonly ClusterMember[]): FleetStep {
  return step(
    'Run each line against its cluster, one after the other. CHART is the chart of windrose:',
    ...clusters.map(
      ({ vantage: site }) =>
        `kubectl apply -f ${site}/${SECRET_FILE} && helm upgrade --install gslb CHART -f ${site}/${VALUES_FILE} --wait`,
    ),
  )
}

/** The steps that set up the agents. */
export function agentSteps(vantages: readonly string[]): FleetStep[] {
  if (vantages.length === 0) return []
  return [
    step(
      "Install windrose on each agent's machine, copy its folder there, and run as root:",
      ...vantages.map((vantage) => `windrose setup ${machineOf(agentAt(vantage))}`),
    ),
  ]
}
