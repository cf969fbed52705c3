import { setTimeout as sleep } from 'node:timers/promises'
import type { Input, PlanBody, RolloutBody, RolloutsBody } from '@windrose/api'
import { rolloutOutcome } from '@windrose/messages'
import {
  CommandFailure,
  ExitCode,
  endProgress,
  interruptible,
  print,
  printJson,
  printNote,
  progress,
  userName,
} from '@windrose/terminal'
import { formatCount, formatFirst, formatList } from '@windrose/text'
import type { ControlClient } from '../client/control-client.ts'
import { ResponseLost } from '../client/request-failures.ts'
import { TURN_MS } from '../client/waits.ts'
import { planSummary } from '../plan/plan-text.ts'
import { ownerView } from '../rollouts/owner-view.ts'
import { formatRolloutTitle } from '../rollouts/rollout-lines.ts'
import type { ROLLBACK } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'

type StartKey =
  | 'POST /api/v1/rollouts'
  | 'POST /api/v1/rollbacks'
  | 'PUT /api/v1/teams/{team}/files'
  | 'POST /api/v1/teams/{team}/rollbacks'

interface Ending {
  readonly nameFile?: (named: string) => string
  /** Called with a rollout that is done. */
  readonly onDone?: (rollout: RolloutBody) => void
  /** The plan has shown which parent zones cannot be asked. */
  readonly hasPlan?: boolean
  /** The running rollout that the request ends: then its abort is the success. */
  readonly ends?: string | undefined
}

/** The server may have begun just then. */
const CANCELLED = 'cancelled during the compilation; "windrose history" shows whether the rollout had begun'
const NO_ROLLBACK =
  'no rollback is needed: the servers undo this change themselves, and "windrose rollback" would undo the one before it'
const GOES_ON = 'the servers go on by themselves; "windrose history" shows the outcome'

/** The owner's rollouts before a new one. Throws a CommandFailure if none can start, and warns of servers that will not follow it. */
export async function checkFleet(
  client: ControlClient,
  { mayRun = false, team }: { readonly mayRun?: boolean; readonly team?: string | undefined } = {},
): Promise<RolloutsBody> {
  const fleet = ownerView(await client.call('GET /api/v1/rollouts'), team)
  if (fleet.unavailable !== undefined) throw new CommandFailure(fleet.unavailable)
  const running = fleet.rollouts.find(isRolloutRunning)
  if (running !== undefined && !mayRun) {
    throw new CommandFailure(`another apply won: wait for the end of ${formatRolloutTitle(running)}`)
  }
  warnOfServers(fleet)
  return fleet
}

/** What a request carries of the plan and of `--allow-broken-chain`. Throws a CommandFailure if that option is missing. */
export function admitPlan(
  plan: PlanBody | undefined,
  { allowBrokenChain }: Pick<InputOf<typeof ROLLBACK>, 'allowBrokenChain'>,
): { readonly plan?: string; readonly allowBrokenChain?: true } {
  const broken = plan?.chains.flatMap(({ zone, outcome }) => (outcome === 'breaks' ? zone : [])) ?? []
  if (broken.length > 0 && !allowBrokenChain) {
    const remedy = 'change the DS record first, as the plan says, or add --allow-broken-chain'
    throw new CommandFailure(`nothing has changed: the chain of trust of ${formatList(broken)} would break; ${remedy}`)
  }
  return {
    ...(plan && { plan: planSummary(plan).join('\n').slice(0, PLAN_MAX) }),
    ...(allowBrokenChain && { allowBrokenChain }),
  }
}

const PLAN_MAX = 4000

/** Throws a CommandFailure if a probe of the plan has failed, unless that is allowed. */
export function refuseFailingChecks(
  { failingChecks }: PlanBody,
  { allowFailingChecks = false }: { readonly allowFailingChecks?: boolean },
): void {
  if (failingChecks === 0 || allowFailingChecks) return
  const failed = `${formatCount(failingChecks, 'probe')} of new or changed checks failed`
  throw new CommandFailure(`not applied: ${failed}; correct them, or add --allow-failing-checks`)
}

/** Starts a rollout, and prints each server's progress and the outcome. `more` is added to the JSON. Returns the exit code. */
export function runRollout<Key extends StartKey>(
  client: ControlClient,
  key: Key,
  request: Omit<Input<Key>, 'reason' | 'author'>,
  {
    reason = '',
    json = false,
    ends,
    onDone,
    hasPlan = true,
    nameFile,
  }: Pick<InputOf<typeof ROLLBACK>, 'reason' | 'json'> & Ending,
  more: object = {},
): Promise<ExitCode> {
  return interruptible(async (signal) => {
    let hasBegun = false
    try {
      // The response takes minutes if other owners go first, and a pipeline shows no line of progress.
      if ('team' in request) printNote("waiting for the team's turn, and then for the checks of its rollout")
      progress('waiting for the first server')
      const input = { ...request, reason, author: userName() } as Input<StartKey>
      const begun = await client.call<StartKey>(key, input, {
        signal,
        timeoutMs: TURN_MS,
        ...(nameFile && { nameFile }),
      })
      hasBegun = true
      const doubts = hasPlan ? [] : (begun.chains ?? []).filter(({ outcome }) => outcome === 'unknown')
      for (const { message } of doubts) printNote(`warning: ${message}`)
      if (begun.id !== ends) printNote(`rollout ${begun.id} started on ${begun.first}`)
      progress('waiting for the servers and their checks')
      const { rollout, fleet } = await followRollout(client, begun, signal)
      if (rollout.phase === 'done') printAgreement(rollout)
      warnOfServers(fleet)
      const notes = fleet.notes.filter(({ team }) => team === rollout.team)
      for (const { message } of notes) printNote(`warning: ${message}`)
      if (rollout.phase === 'done') onDone?.({ ...rollout, content: rollout.ownContent ?? rollout.content })
      if (rollout.kind === 'apply' && rollout.phase === 'aborted' && rollout.id !== ends) printNote(NO_ROLLBACK)
      if (json) printJson({ ...more, rollout, settled: fleet.settled, servers: fleet.servers, notes })
      else print(`rollout ${rollout.id}: ${formatOutcome(rollout, fleet)}`)
      const isBack = rollout.id === ends && isTakenBack(rollout, fleet)
      if (rollout.phase === 'done') refuseBehind(fleet)
      return rollout.phase === 'done' || isBack ? ExitCode.done : ExitCode.refused
    } catch (error) {
      if (signal.aborted) {
        endProgress()
        printNote(hasBegun ? `stopped watching: ${GOES_ON}` : CANCELLED)
      }
      if (!(error instanceof ResponseLost)) throw error
      const advice = 'the rollout may have started: "windrose history" shows whether it has, and its outcome'
      throw new CommandFailure(`outcome of the rollout unknown: ${error.summary}; ${advice}`, ExitCode.unreachable)
    }
  })
}

/** Polls until the rollout has ended and the servers have followed. The server may restart meanwhile, and a fallback may take its place. */
export async function followRollout(
  client: Pick<ControlClient, 'call' | 'forgetServer'>,
  { id, team }: Pick<RolloutBody, 'id' | 'team'>,
  signal: AbortSignal,
  pause: () => Promise<void> = () => sleep(POLL_MS),
): Promise<{ readonly rollout: RolloutBody; readonly fleet: RolloutsBody }> {
  const shown = new Map<string, string>()
  let missed = 0
  let heardAt = performance.now()
  let afterEnd = 0
  for (let poll = 0; poll < POLLS_MAX; poll++, await pause()) {
    const fleet = await client
      .call('GET /api/v1/rollouts', {}, { signal, timeoutMs: ANSWER_MS })
      .then((all) => ({ ...all, settled: ownerView(all, team).settled }))
      .catch((error: Error) => error)
    signal.throwIfAborted()
    const rollout = fleet instanceof Error ? undefined : fleet.rollouts.find((candidate) => candidate.id === id)
    if (fleet instanceof Error || rollout === undefined) {
      const why = fleet instanceof Error ? fleet.message : 'the server does not know it'
      if (missed === 0)
        printNote(
          `${fleet instanceof ResponseLost ? fleet.summary : why}; still asking for the outcome of rollout ${id}`,
        )
      client.forgetServer()
      if (++missed < MISSED_MAX && performance.now() - heardAt < SILENCE_MAX_MS) continue
      throw new CommandFailure(`outcome of rollout ${id} unknown: ${why}; ${GOES_ON}`, ExitCode.unreachable)
    }
    missed = 0
    heardAt = performance.now()
    for (const { server, state } of rollout.servers) {
      const text = state === 'agrees' && !isRolloutRunning(rollout) ? undefined : STATES[state]
      if (text !== undefined && shown.get(server) !== state) printNote(`  ${server}: ${text}`)
      shown.set(server, state)
    }
    const isKnown = fleet.settled && !fleet.awaitsVantages && rollout.unreached === undefined
    if (!isRolloutRunning(rollout) && (isKnown || ++afterEnd > SETTLING_POLLS)) return { rollout, fleet }
  }
  throw new CommandFailure(`rollout ${id} is still running: ${GOES_ON}`, ExitCode.unreachable)
}

const STATES: Partial<Record<RolloutBody['servers'][number]['state'], string>> = {
  checking: 'serves it, waiting for its checks',
  agrees: 'serves it, waiting for the other servers',
  refused: 'refuses it',
  lost: 'unreachable',
}

/** A server probes new addresses only while it serves them, so nobody knows before the end whether most vantages reach them. */
function printAgreement({ servers, unreached }: RolloutBody): void {
  if (unreached !== undefined) {
    const remedy = 'open the firewall, or change "vantages" in the check'
    printNote(`warning: no majority of the named vantages has reached ${formatFirst(unreached, 3)}; ${remedy}`)
    return
  }
  for (const { server, state } of servers) if (state === 'agrees') printNote(`  ${server}: serves it, checks agree`)
}

function isTakenBack({ phase }: RolloutBody, { servers }: RolloutsBody): boolean {
  return phase === 'aborted' && servers.every(({ state }) => state !== 'behind')
}

/** "Undone" promises the earlier answers, on every server. */
function formatOutcome(rollout: RolloutBody, fleet: RolloutsBody): string {
  if (rollout.aborted === undefined || rollout.phase !== 'aborted' || isTakenBack(rollout, fleet))
    return rolloutOutcome(rollout)
  return `aborted, and not all servers are back yet; ${rollout.aborted.by} reports: ${rollout.aborted.why}`
}

/** Whether a rollout has not ended yet. */
export function isRolloutRunning({ phase }: RolloutBody): boolean {
  return phase === 'first' || phase === 'rest'
}

function warnOfServers(fleet: RolloutsBody): void {
  for (const { server, state, problem } of listDiffering(fleet))
    if (state !== 'current') printNote(`warning: server ${server} ${WARNINGS[state]}${problem ? `: ${problem}` : ''}`)
}

/** Throws a CommandFailure if a server that runs, and takes revisions, does not serve the one in force. */
function refuseBehind(fleet: RolloutsBody): void {
  const behind = listDiffering(fleet).flatMap(({ server, state }) => (state === 'behind' ? server : []))
  if (behind.length > 0)
    throw new CommandFailure(
      `the revision is in force, but not at the running ${formatList(behind)}: see "windrose status"`,
    )
}

function listDiffering({ servers, settled }: RolloutsBody): RolloutsBody['servers'] {
  // If the fleet is settled for this owner, a server that is behind is on its way to the rollout of another.
  return servers.filter(
    ({ state, problem }) => state !== 'current' && !(settled && state === 'behind' && problem === undefined),
  )
}

const WARNINGS = {
  behind: 'does not serve the revision in force yet',
  lost: 'is unreachable, and catches up when it is back',
  not_taking_part: 'takes no revisions, and keeps its local configuration',
} as const

const ANSWER_MS = 3000
const POLL_MS = 250
/** Ten minutes: twice as long as the servers allow a rollout. */
const POLLS_MAX = 2400
/** At least 15 s, enough for a restart. */
const MISSED_MAX = 60
/** A poll of a server that drops packets takes seconds, so the count alone would allow minutes. */
const SILENCE_MAX_MS = 60_000
const SETTLING_POLLS = 60
