import { PROBLEM_KINDS } from '@windrose/api'
import { TargetState } from '@windrose/health'
import { findDiffering, peerState } from '../fleet-summary.ts'
import type { Server } from '../server.ts'
import type { MetricSample } from './format-metrics.ts'
import type { Metric } from './metric.ts'
import { STORE_UP } from './store-metrics.ts'

/** Metrics of problems, and of the servers, agents and stores that health comes from. */
export const FLEET_METRICS: readonly Metric<Server>[] = [
  {
    name: 'windrose_problems',
    type: 'gauge',
    labelNames: ['kind'],
    help: 'Active problems by kind, as in "windrose status" and in the log.',
    collect: ({ fleet }) =>
      PROBLEM_KINDS.map((kind) => ({
        labels: { kind },
        value: fleet.problems.all.filter((problem) => problem.kind === kind).length,
      })),
  },
  {
    name: 'windrose_server_info',
    type: 'gauge',
    labelNames: ['vantage'],
    help: 'Always 1; labelled with the vantage of the server.',
    collect: ({ fleet }) => [{ labels: { vantage: fleet.vantage }, value: 1 }],
  },
  STORE_UP,
  {
    name: 'windrose_witnesses',
    type: 'gauge',
    labelNames: ['kind', 'vantage', 'state'],
    help: 'Other servers and agents, including lost ones, by kind (server or agent), vantage and state (voting, cut off or silent).',
    collect: ({ fleet }) => {
      const samples = new Map<string, MetricSample & { value: number }>()
      for (const peer of fleet.roster.members) {
        const { kind, vantage } = peer
        for (const state of STATES) {
          const key = `${kind} ${vantage} ${state}`
          const sample = samples.get(key) ?? { labels: { kind, vantage, state }, value: 0 }
          if (peerState(peer) === state) sample.value++
          samples.set(key, sample)
        }
      }
      return [...samples.values()]
    },
  },
  {
    name: 'windrose_servers_differing',
    type: 'gauge',
    help: 'Servers whose configuration or verdicts differ from those of this server.',
    collect: ({ fleet }) => [{ value: findDiffering(fleet).length }],
  },
  {
    name: 'windrose_witnesses_disagreeing',
    type: 'gauge',
    help: 'Servers and agents that disagree with the majority about some endpoint.',
    collect: ({ fleet }) => [
      { value: fleet.voters().filter(({ states }) => contradicts(states, fleet.votes.global)).length },
    ],
  },
  {
    name: 'windrose_store_entries_refused_total',
    type: 'counter',
    help: 'Store entries rejected as malformed or wrongly signed; each counts at most once a minute.',
    collect: ({ fleet }) => [{ value: fleet.replication.refusedEntries }],
  },
  {
    name: 'windrose_verdict_basis',
    type: 'gauge',
    labelNames: ['basis'],
    help: '1 for the source of verdicts: witnesses (all servers and agents), own (only this server) or nobody (the last verdicts are kept).',
    collect: ({ fleet }) =>
      (['witnesses', 'own', 'nobody'] as const).map((basis) => ({
        labels: { basis },
        value: fleet.votes.basis === basis ? 1 : 0,
      })),
  },
  {
    name: 'windrose_beats_total',
    type: 'counter',
    help: 'Heartbeats: exchanges of health data with the stores, one every two seconds.',
    collect: ({ fleet }) => [{ value: fleet.replication.beats }],
  },
]

function contradicts(states: Uint8Array, together: Uint8Array): boolean {
  const isKnown = (state: number): boolean => state !== TargetState.none
  // Results for up and down differ in the lowest bit.
  return states.some((state, i) => isKnown(state) && isKnown(together[i]!) && ((state ^ together[i]!) & 1) === 1)
}

const STATES = ['voting', 'cut off', 'silent'] as const
