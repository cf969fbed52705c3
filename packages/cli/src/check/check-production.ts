import type { StatusBody } from '@windrose/api'
import { readName } from '@windrose/dns'
import { CommandFailure, ExitCode, print, printJson, progress } from '@windrose/terminal'
import { formatPlainCount, printableText } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { CHECK } from '../verbs/start.ts'
import { checkServed, type LiveReport, surroundingsOf } from './check-live.ts'
import { applyAcceptances, readAcceptances } from './finding.ts'
import { judgeDelegation } from './judge-delegation.ts'
import { judgeRedundancy, judgeSetup, judgeState } from './production-findings.ts'

/** `windrose check --production`: lists what stands between a running fleet and real traffic. Returns the exit code. */
export async function checkProduction(input: InputOf<typeof CHECK>): Promise<ExitCode> {
  if (input.file !== undefined)
    throw new CommandFailure('--production asks a running server: leave out the file', ExitCode.usage)
  const reasons = readAcceptances(input.accept ?? [])
  const surroundings = surroundingsOf(input)
  const client = clientOf(input)
  const status = await client.call('GET /api/v1/status', { endpoints: 'off' })
  const setup = await client.call('GET /api/v1/setup')
  const all = [...judgeState(status), ...judgeRedundancy(status, setup), ...judgeSetup(setup, status)]
  for (const { apex } of status.zones) {
    progress(`checking the delegation of ${apex}`)
    all.push(...judgeDelegation(apex, await askDelegation(apex, surroundings), setup.nameServers))
  }
  const { findings, accepted } = applyAcceptances(all, reasons)
  const errors = findings.filter(({ level }) => level === 'error').length
  const server = nameOf(status.servers[0]!)
  const notChecked = listNotChecked(status)
  if (input.json) printJson({ ok: errors === 0, server, findings, accepted, notChecked })
  else {
    for (const { level, id, message, hint } of findings) {
      print(`${level === 'warn' ? 'warning' : level}: ${message}\n    ${hint}`)
      if (level === 'error') print(`    or --accept '${id}=REASON'`)
    }
    for (const { message, reason } of accepted)
      print(`accepted: ${message}\n    because: ${printableText(reason, reason.length)}`)
    for (const text of notChecked) print(`not checked: ${text}`)
    const verdict =
      errors === 0 ? 'ready for production' : `not ready for production, ${formatPlainCount(errors, 'error')}`
    print(
      `${server}: ${verdict}${accepted.length === 0 ? '' : `, ${formatPlainCount(accepted.length, 'accepted finding')}`}`,
    )
  }
  return errors === 0 ? ExitCode.done : ExitCode.refused
}

/** A parent that does not answer is a finding, so that the others are still shown. */
async function askDelegation(zone: string, surroundings: ReturnType<typeof surroundingsOf>): Promise<LiveReport> {
  try {
    const apex = readName(zone)
    if ('problem' in apex) throw new Error(apex.problem)
    return await checkServed(apex, surroundings)
  } catch (error) {
    const message = `cannot ask the parent of ${zone}: ${(error as Error).message}`
    return {
      servers: [],
      findings: [{ level: 'error', message, hint: 'name a server that answers with --resolver or --parent' }],
    }
  }
}

/** The other servers are not asked: their addresses come from the stores, and the token goes only where the user sends it. */
function listNotChecked({ servers, stores }: StatusBody): readonly string[] {
  const others = servers.slice(1).map((other) => `the machine settings of ${nameOf(other)}; ask it with --api`)
  return stores.length === 0 ? others : [...others, 'the certificates of the stores and agents']
}

function nameOf({ vantage, name }: StatusBody['servers'][number]): string {
  return `${vantage}/${name}`
}
