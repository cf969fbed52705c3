import { faultStep, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import type { RandomStream } from '../../random-stream.ts'
import { ROLLOUTS } from '../rollouts/rollouts.ts'
import {
  addFirstEdition,
  EXCESSES,
  type FileOwnerName,
  OF_PLATFORM,
  OF_TEAM,
  OWNERS,
  PLATFORM,
  TEAMS,
} from './editions.ts'
import { TeamJudge } from './judge.ts'
import { Owners } from './owners.ts'

/** The subject in which the platform and three teams change their files through any server (T1 to T5). It uses subnet 80. */
export const TEAM_FILES: Subject = {
  name: 'teams',
  share: 0.12,
  // The judges of rollouts take every rollout for one of their own.
  isAlone: true,
  isSigned: true,
  fears: [...ROLLOUTS.fears, 'isolated', 'hung'],
  add: (history, draw) => {
    const owners = addTeams(history)
    for (let atMs = WARM_MS + draw.between(0, 5000); atMs < WARM_MS + history.busyMs - 5000;) {
      const at = (): string => draw.pick(history.layout.servers).name
      atMs += draw.pick(SCENES)({ history, owners, draw, at }, atMs) + draw.between(0, 6000)
    }
  },
}

/** Adds the grants and the judge. */
export function addTeams(history: SimulatedHistory): Owners {
  const owners = new Owners(history)
  addFirstEdition(history)
  const judge = new TeamJudge(history, owners)
  history.judges.push((world) => judge.judge(world))
  return owners
}

interface Stage {
  readonly history: SimulatedHistory
  readonly owners: Owners
  readonly draw: RandomStream
  /** Draws a server. */
  readonly at: () => string
}

/** Adds a few steps from a time on, and returns how long they take. */
type Scene = (stage: Stage, atMs: number) => number

function change({ owners, draw }: Stage, atMs: number, at: string, owner: FileOwnerName): void {
  const overrule = owner === PLATFORM && draw.chance(0.3) ? [draw.pick(TEAMS)] : []
  if (draw.chance(0.75)) owners.apply(atMs, at, owner, draw.pick(owner === PLATFORM ? OF_PLATFORM : OF_TEAM), overrule)
  else if (owner === PLATFORM && draw.chance(0.4)) owners.returnToFiles(atMs, at)
  else owners.rollBack(atMs, at, owner, overrule)
}

const atOnce: Scene = (stage, atMs) => {
  const { draw, at } = stage
  const owners = draw.some(OWNERS, draw.between(1, OWNERS.length))
  const withinMs = draw.pick([0, 300, 4000])
  for (const owner of owners) change(stage, atMs + draw.between(0, withinMs), at(), owner)
  return 4000 * owners.length
}

/** An owner takes its change back, while another makes one. */
const regret: Scene = (stage, atMs) => {
  const { owners, draw, at } = stage
  const [owner, other] = draw.some(OWNERS, 2) as [FileOwnerName, FileOwnerName]
  const afterMs = draw.pick([1200, 2500, 10_000])
  owners.apply(atMs, at(), owner, 'only a record')
  change(stage, atMs + draw.between(0, afterMs), at(), other)
  owners.rollBack(atMs + afterMs, at(), owner)
  return afterMs + 8000
}

/** The platform removes a site that a team has fenced, and overrules the team if that is refused. */
const removal: Scene = ({ owners, draw, at }, atMs) => {
  const team = draw.pick(TEAMS)
  owners.apply(atMs, at(), team, 'a fence around the spare site')
  owners.apply(atMs + draw.pick([0, 1000, 6000]), at(), PLATFORM, 'no spare site')
  owners.apply(atMs + 12_000, at(), PLATFORM, 'no spare site', [team])
  return 16_000
}

const excess: Scene = ({ owners, draw, at }, atMs) => {
  const [team, other] = draw.some(TEAMS, 2)
  owners.apply(atMs, at(), team!, draw.pick(EXCESSES))
  owners.trespass(atMs, at(), team!, other!)
  return 1000
}

/** Owners change their files on both sides of a split. Some go on afterwards, and a loss may be dismissed. */
const split: Scene = (stage, atMs) => {
  const { history, owners, draw, at } = stage
  const servers = draw.some(history.layout.servers, 2)
  history.steps.push(faultStep({ kind: 'isolated', at: servers[0]!.site }, atMs, 26_000))
  for (const { name } of [...servers, ...draw.some(servers, draw.between(0, 2))])
    change(stage, atMs + draw.between(0, 16_000), name, draw.pick(OWNERS))
  if (draw.chance(0.7)) atOnce(stage, atMs + draw.between(24_000, 36_000))
  if (draw.chance(0.3)) owners.dismiss(atMs + 36_000, at())
  return 42_000
}

/** A server goes away while owners wait there or elsewhere. */
const absence: Scene = (stage, atMs) => {
  const { history, draw, at } = stage
  const fault = { kind: draw.pick(['stopped', 'killed', 'wiped'] as const), at: at() }
  history.steps.push(faultStep(fault, atMs + draw.between(0, 5000), draw.pick([2000, 15_000])))
  return atOnce(stage, atMs) + 12_000
}

const SCENES: readonly Scene[] = [atOnce, atOnce, atOnce, regret, removal, excess, split, absence]
