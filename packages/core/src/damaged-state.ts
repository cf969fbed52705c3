import { relative } from 'node:path'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { type Clock, type DamageReporter, isDiskHang, Value } from '@windrose/system'

/** What may be lost with each file or folder of the state directory, by its name in format 1. */
export const STATE_LOSSES: Readonly<Record<string, string>> = {
  'state.json':
    'drains, forced up and down, bookings, pushed health, ACME challenges and revocations of tokens, unless a store has them',
  'sources.jsonl': 'endpoints that sources have registered, unless a store has them',
  'revision.json': 'the applied configuration, unless another server has it',
  'rollouts.json': 'the list of rollouts, unless another server has it',
  rollouts: 'a revision to roll back to, unless another server has it',
  'own-settings.json': 'the settings that a rollback of the first rollout returns to',
  'overruled.json': 'the warning about an edit of the configuration file that a revision overrules',
  'access.json': 'sign-outs, and the revocation of tokens that were removed while the server was stopped',
  'aliases.json': 'the addresses of aliases, until a resolver answers',
  'chains.json': 'the DS records that keep a start from breaking a chain of trust, until the parent zone answers',
  'delegations.json': 'the page for a delegation that is gone already',
  'answered-servers.json': 'the ticket for a name server that has already stopped answering',
  'name-servers.json': 'the alert for a name server that is already unreachable',
  'arrivals.json': 'the usual rate of queries, which shows that resolvers have stopped asking',
  'renewals.json': 'the renewals of running deploys',
  'overridden.json': 'the warning about overrides of removed endpoints',
  'notices.json': 'the list of sent notifications, so some may be repeated or never resolved',
  'receivers.json': 'the list of receivers that refuse notifications',
  'alarm.json': 'the start of failing answers, so a page may come late',
  'failed-shares.json': 'the start of failing requests, so a page may come late',
  'broken-paths.json': 'the start of broken paths, so a ticket may come late',
  'tracked-incidents.json': 'some minutes of the open incidents',
  incidents: 'the record of an incident, unless another server has it',
  history: 'events of that day in the history and the audit log',
  availability: 'the availability of that day, unless another server has it',
  'availability.json': 'only the index of availability, which is rebuilt',
  'traffic.json': 'the query statistics',
  'traffic-run.json': 'the note that a crash has cost query statistics',
}

/**
 * The problems of the kind `state_damaged`: one for each file or folder of the state directory that was found damaged. The next save
 * replaces a damaged file, but does not bring back what it held. So each problem lasts for a day, for somebody to see it.
 */
export class DamagedState {
  readonly problems: Value<readonly FoundProblem[]> = new Value<readonly FoundProblem[]>([])
  readonly #stateDir: string
  readonly #clock: Pick<Clock, 'after'>
  /** A file that nothing replaces may be read again and again. */
  readonly #reported = new Set<string>()

  constructor(stateDir: string, clock: Pick<Clock, 'after'>) {
    this.#stateDir = stateDir
    this.#clock = clock
  }

  readonly report: DamageReporter = (file, reason) => {
    const { problems } = this
    const name = relative(this.#stateDir, file).replace(/\/.*|\.\d+(?=\.json$)/, '')
    const isKnown = this.#reported.has(file) || problems.current.some(({ subject }) => subject === name)
    this.#reported.add(file)
    if (isKnown) return
    const message = `state file ${file} is damaged (${reason}). It may have lost ${STATE_LOSSES[name] ?? 'all that it held'}`
    const problem: FoundProblem = { level: 'warn', subject: name, about: THIS_SERVER, message }
    problems.set([...problems.current, problem])
    this.#clock.after(SHOWN_MS, () => problems.set(problems.current.filter((other) => other !== problem)))
  }
}

const SHOWN_MS = 86_400_000

/** Whether a failed read means that the content is lost. A missing file had none, and a disk that hangs may come back. */
export function isDamage(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code !== 'ENOENT' && !isDiskHang(error)
}
