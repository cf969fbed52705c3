import { type ArrivedNotice, PAGED_MS } from './evidence/notice.ts'
import { beginHistory, faultStep, type HistoryStep, type SimulatedHistory, WARM_MS } from './history.ts'
import { layoutOf } from './layout.ts'
import { RandomStream } from './random-stream.ts'
import { brokenBy } from './ruling.ts'
import { addOutage } from './subjects/alarm/mistakes.ts'
import { availabilityHistory } from './subjects/availability/histories.ts'
import { blinkHistory, DATABASE_BLINK, SELDOM } from './subjects/blinks/histories.ts'
import { AMS, FENCE, ORD, shopHistory, spell } from './subjects/clients/shop.ts'
import { evidenceHistory } from './subjects/gray/evidence.ts'
import { addGray, behindFirewalls, burstHistory, overloadHistory } from './subjects/gray/histories.ts'
import { initFleet } from './subjects/gray/init-fleet.ts'
import { pathHistory } from './subjects/gray/paths.ts'
import { SURGES } from './subjects/gray/surges.ts'
import { healthHistory, lasting } from './subjects/health/histories.ts'
import { FORGOTTEN_MS, lostMember } from './subjects/members/lost-member.ts'
import { waitHistory } from './subjects/night/histories.ts'
import { NoticeJudge } from './subjects/notices/judge-notices.ts'
import { standbyHistory } from './subjects/notices/standby.ts'
import { badDay } from './subjects/pipelines/bad-days.ts'
import { deployStep } from './subjects/pipelines/deploy.ts'
import { checkNameServers } from './subjects/pipelines/name-servers.ts'
import { addTeam } from './subjects/pipelines/pipelines.ts'
import { trespassStep } from './subjects/pipelines/trespass.ts'
import { writtenRegret } from './subjects/regret/histories.ts'
import { rolesHistory } from './subjects/roles/roles.ts'
import { addRenames } from './subjects/rollouts/renames.ts'
import { addRemovals, addRollouts } from './subjects/rollouts/rollouts.ts'
import { addWeb } from './subjects/services/static-services.ts'
import { shareFleet, withRecovery, withScenes } from './subjects/shares/histories.ts'
import { DEAD, withStandby } from './subjects/shares/written.ts'
import { EndpointFile } from './subjects/sources/files.ts'
import { FLEET } from './world/faults.ts'
import { ask } from './world/user.ts'

/** Written histories for the planted faults that a short search may never meet. Each breaks a promise only with its fault. */
export const TRIGGERS: Readonly<Record<string, () => SimulatedHistory>> = {
  'isolated-server': () =>
    withNotices(
      shopHistory({ layout: layoutOf(['ams', 'ord', 'sin']) }, 40_000, () => [
        faultStep({ kind: 'isolated', at: 'ams' }, WARM_MS + 10_000),
        // By then the server has long heard nobody.
        spell([AMS], 'erring', 28),
      ]),
    ),
  'member-lost-for-weeks': () => {
    const history = lostMember({ kind: 'killed', at: 'ns3' }, FORGOTTEN_MS + 50_000)
    history.steps.push(
      ...['ns1', 'ns2'].map((at) => faultStep({ kind: 'stopped', at }, FORGOTTEN_MS, 2000)),
      faultStep({ kind: 'wiped', at: 'ns2' }, FORGOTTEN_MS + 25_000, 2000),
    )
    return history
  },
  'server-reaches-no-site': () => ({
    ...healthHistory(1, layoutOf(['ams', 'ord', 'sin'], { isSigned: false }), [
      faultStep({ kind: 'isolated', at: 'ams' }, WARM_MS),
    ]),
    endMs: 100_000,
  }),
  'only-store-burns': () => ({
    ...healthHistory(1, layoutOf(['ams', 'ord', 'sin'], { stores: ['ams'], isSigned: false }), [
      faultStep({ kind: 'burn', at: 'ams' }, WARM_MS),
    ]),
    endMs: 60_000,
  }),
  'listed-pool-fails': () =>
    shopHistory({ policy: 'manual', ams: { feed: 'site' } }, 40_000, () => [spell([AMS], 'erring', 5, 20)]),
  'one-server-learns-late': () =>
    shopHistory({ check: 'pushed' }, 70_000, () => [
      faultStep({ kind: 'storeless', at: FLEET }, WARM_MS + 11_500, 5000),
      spell([AMS], 'erring', 11),
    ]),
  'slow-check-fails': () => shopHistory({ check: 'patient' }, 70_000, () => [spell([AMS], 'off', 5, 30)]),
  'pushes-end-after-a-cut': () =>
    shopHistory({ check: 'pushed' }, 90_000, ({ history }) => {
      // Only a server that probes finds out that it is cut off.
      addWeb(history)
      return [faultStep({ kind: 'cut', at: 'ord' }, WARM_MS, 25_000), spell([AMS, ORD], 'off', 60)]
    }),
  'image-with-another-file': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: false }), 0)
    const file = new EndpointFile(history, { site: 'ams' }, 2)
    file.installWith(file.pool.living.slice(-2))
    history.steps.push(faultStep({ kind: 'wiped', at: 'ns2' }, 20_000, 3000))
    // The new file has addresses that the image had too.
    file.change(45_000, file.pool.living.slice(-3))
    return { ...history, endMs: 70_000 }
  },
  'removals-during-a-rollout': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord']), 0)
    addRollouts(history).apply(WARM_MS, 'ns1', 'another check that passes')
    addRemovals(history, 'ns1', WARM_MS)
    return { ...history, endMs: 30_000 }
  },
  'racing-pipelines': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: true }), 0)
    const judge = addTeam(history)
    history.steps.push(
      deployStep(judge, 20_000, 'ns1', 'ams'),
      deployStep(judge, 20_000, 'ns2', 'ord'),
      trespassStep(22_000, 'ns1'),
    )
    return history
  },
  'deploy-beside-an-unheard-server': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord', 'sin'], { isSigned: true }), 0)
    checkNameServers(history)
    const judge = addTeam(history)
    history.steps.push(faultStep({ kind: 'uplink', at: 'ns3' }, 20_000), deployStep(judge, 40_000, 'ns1', 'ams'))
    return history
  },
  'other-site-dies-during-a-deploy': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: true }), 0)
    const judge = addTeam(history)
    history.steps.push(deployStep(judge, 20_000, 'ns1', 'ams'), faultStep({ kind: 'dead', at: 'ord' }, 21_000))
    return { ...history, endMs: 50_000 }
  },
  'killed-runner': () => badDay(1, 'a runner is killed'),
  'outage-after-a-deploy': () =>
    withNotices(
      shopHistory({ ams: { addresses: [AMS, '10.1.1.2'] } }, 60_000, () => [
        spell([AMS], 'restarting', 1, 5),
        faultStep({ kind: 'dead', at: 'ams' }, WARM_MS + 12_000),
      ]),
    ),
  'stalling-agents': () =>
    withNotices(
      shopHistory(
        {
          layout: layoutOf(['ams', 'ord'], { agents: ['nrt', 'jnb'] }),
          check: 'patient',
          fence: FENCE,
          ams: { feed: 'site' },
        },
        170_000,
        ({ owners }) => {
          owners[0]!.list(WARM_MS + 15_000, [])
          // The doubt ends while the agent that returned last is silent, so two of them stall in turn.
          return Array.from({ length: 14 }, (_, i) =>
            faultStep({ kind: 'starved', at: `agent${1 + (i % 2)}` }, (i + 1) * 12_000, 12_000),
          )
        },
      ),
    ),
  'broken-link': () => pagesOfWeb(['ams', 'ord'], [faultStep({ kind: 'link', at: 'ams', to: 'ord' }, WARM_MS)]),
  'forced-up': () => forcedUp(70_000, 85_000, []),
  'forced-up-briefly': () => forcedUp(12_000, 45_000, []),
  'lost-response': () => forcedUp(42_000, 130_000, [faultStep({ kind: 'unanswered', at: FLEET }, WARM_MS, 55_000)]),
  'restart-after-a-page': () => {
    const steps = [
      faultStep({ kind: 'dead', at: 'ord' }, WARM_MS),
      faultStep({ kind: 'killed', at: 'ns1' }, 35_000, 2000),
      // Only its disk can tell it what it has sent.
      faultStep({ kind: 'stopped', at: 'ns2' }, WARM_MS),
      faultStep({ kind: 'storeless', at: FLEET }, WARM_MS),
    ]
    return pagesOfWeb(['ams', 'ord'], steps)
  },
  'rollout-after-a-restart': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord']), 0)
    history.steps.push(faultStep({ kind: 'stopped', at: 'ns1' }, 6000, 2000))
    addRollouts(history).apply(25_000, 'ns1', 'another check that passes')
    return { ...history, endMs: 35_000 }
  },
  'renamed-service': () => {
    const history = beginHistory(1, layoutOf(['ams', 'ord']), 0)
    addRollouts(history).apply(WARM_MS + 5000, 'ns1', 'only records')
    addRenames(history, new RandomStream(1))
    return { ...history, endMs: WARM_MS + 15_000 }
  },
  'blocked-control': () =>
    pagesOfWeb(['ams', 'ord', 'sin'], [BLOCKED, faultStep({ kind: 'dead', at: 'ord' }, WARM_MS + 5000)]),
  'blocked-control-one-site': outageAtTheOnlySite,
  'cut-off-server': () => {
    const history = pagesOfWeb(['ams', 'ord'], [faultStep({ kind: 'cut', at: 'ams' }, WARM_MS)])
    // The verdicts come when the server has long heard nobody.
    history.settings.checks['tcp'] = { ...history.settings.checks['tcp'], fall: 8 }
    return history
  },
  'unreliable-pool': () => ({
    ...addGray(initFleet(1, 130_000, ['ams', 'ord']), { plot: 'bad pool' }),
    endMs: 220_000,
  }),
  'unreliable-with-note': () => ({
    ...addGray(initFleet(1, 80_000), { plot: 'bad pool', avoids: false }),
    endMs: 90_000,
  }),
  'unreliable-with-manual-failback': () => ({
    ...addGray(initFleet(1, 130_000, ['ams', 'ord']), { plot: 'bad pool', isSpared: true }),
    endMs: 150_000,
  }),
  'lossy-path': () => pathHistory(1, 'the servers also lose each other'),
  'errors-from-both-vantages': () => pathHistory(1, 'both see errors'),
  'no-reason-to-leave': () => {
    const history = initFleet(1, 65_000)
    for (const plot of ['bad link', 'no refuge'] as const) addGray(history, { plot, sizes: [1, 1] })
    addGray(history, { plot: 'bad machine', sizes: [2, 1], failure: { effect: 'errors', share: 0.45 } })
    addGray(history, { plot: 'deploys', sizes: [2, 1] })
    return { ...history, endMs: 80_000 }
  },
  regret: () => writtenRegret(1),
  burst: () => burstHistory(1, Array(12).fill(true), { share: 0.5, forMs: 18_000 }),
  'burst-that-moves-clients': () => burstHistory(1, Array(12).fill(false), { share: 0.5, forMs: 18_000 }),
  overload: () => overloadHistory(1, SURGES['2 sites shed']),
  'lossy-uplink': () => evidenceHistory(1, 'a lone server loses packets'),
  'dropped-connections': () => evidenceHistory(1, 'one of two servers drops new connections'),
  'closed-site-of-two': () => evidenceHistory(1, 'only its own vantage reaches one of two sites'),
  'only-vantage-burns': () => evidenceHistory(1, 'the only vantage that reaches a site burns with it'),
  'outage-after-restarts': () => evidenceHistory(1, 'an outage follows three restarts elsewhere'),
  'hasty-deploy': () => evidenceHistory(1, 'a deploy restarts each machine a second after the last'),
  'short-burst': () => evidenceHistory(1, 'half of the requests fail for six seconds'),
  'private-address': () => behindFirewalls(1, [{ kind: 'private', at: 'ams' }], ['ams']),
  'errors-after-a-fire': () => shopHistory({}, 20_000, () => [spell([AMS], 'off', 1), spell([ORD], 'erring', 5)]),
  'fire-after-errors': () => shopHistory({}, 50_000, () => [spell([ORD], 'erring', 1), spell([AMS], 'off', 5)]),
  'standby-fails': () => ({
    ...healthHistory(1, layoutOf(['ams', 'ord'], { isSigned: false }), [lasting({ kind: 'dead', at: 'ord' }, 12_000)]),
    endMs: 70_000,
  }),
  'cluster-switches-over': () => ({ ...rolesHistory(2, ['switches over twice']), endMs: 200_000 }),
  'pool-stays-down': () => ({ ...standbyHistory(3, 0), endMs: 300_000 }),
  'half-of-the-requests-fail': () =>
    withRecovery(
      withScenes(shareFleet(1, 260_000, 2), [
        withStandby({ ...DEAD, override: 'up' }, {}),
        { ...withStandby(DEAD), ttlSeconds: 300, isQuiet: true },
        { pools: [[DEAD, {}]], keepsAll: true, isQuiet: true },
        { pools: [[{ failure: { effect: 'errors', share: 1, from: 'ord' } }]], isQuiet: true },
      ]),
    ),
  'receiver-waits': () =>
    waitHistory(1, [
      [/web2/, 0, 6],
      [/web3/, 20, 40],
      [/web4/, 70, 12],
      [/web1\/ams/, 100, 40],
      [/web1\/ord/, 108, 130],
    ]),
  'gaps-on-both-servers': () => availabilityHistory(1, 'both have gaps while they are split'),
  'database-blinks': () => blinkHistory(1, { ...DATABASE_BLINK, vantages: 1 }),
  'only-standby-recovers': () => blinkHistory(1, { ...DATABASE_BLINK, vantages: 1, aloneMs: 35_000 }),
  'seldom-probed-primary-dies': () =>
    blinkHistory(1, { vantages: 1, condition: 'erring', blinksMs: [], aloneMs: 100_000, check: SELDOM }),
  'seldom-probed-tiers-blink': () =>
    blinkHistory(1, { ...DATABASE_BLINK, vantages: 1, blinksMs: [40_000], check: SELDOM }),
  'primary-dies': () => shopHistory({ policy: 'manual' }, 80_000, () => [spell([AMS], 'erring', 1, 75)]),
  'primary-awaits-failback': () =>
    withNotices(shopHistory({ policy: 'manual' }, 45_000, () => [spell([AMS], 'erring', 1, 20)])),
  'all-tiers-die': () => shopHistory({ policy: 'manual' }, 50_000, () => [spell([AMS, ORD], 'erring', 1, 45)]),
  'shared-hiccup': () =>
    shopHistory({ policy: 'manual' }, 40_000, () => [spell([ORD], 'erring', 1, 27), spell([AMS], 'erring', 10, 8)]),
}

const BLOCKED = faultStep({ kind: 'control', at: FLEET }, WARM_MS)

function pagesOfWeb(sites: readonly string[], steps: HistoryStep[]): SimulatedHistory {
  const history = beginHistory(1, layoutOf(sites, { isSigned: false }), 0)
  addWeb(history)
  history.preparations.push(({ outside }) => Object.assign(outside, { isReceiverLocal: true }))
  return { ...withNotices(history), steps }
}

/** A6: no second site can respond, so both servers fail the connectivity test. They only hear each other. */
function outageAtTheOnlySite(): SimulatedHistory {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: false }), 0)
  const { settings, steps, judges, endMs } = history
  const living = '10.1.1.2'
  settings.services['shop'] = { policy: 'all', checks: ['tcp'], pools: { ams: [AMS, living] } }
  settings.services['tax'] = { policy: 'all', checks: ['tcp'], pools: { ams: [AMS] } }
  Object.assign(settings.zone.steer, { shop: 'shop', tax: 'tax' })
  steps.push(BLOCKED, faultStep({ kind: 'sick', at: AMS }, endMs - PAGED_MS))
  judges.push((world) => {
    if (world.timeline.now < endMs) return
    const wrong = world.servers.find((server) => ask(world, server, 'shop')?.addresses.join() !== living)
    world.rule('A6', brokenBy(wrong && `${wrong.name} does not answer with ${living} alone`))
    const isPaged = world.outside.notices.some(({ body }) =>
      (body as ArrivedNotice).harms.some(({ service }) => service === 'tax'),
    )
    world.rule('A6', brokenBy(!isPaged && 'tax is down, and no page says so'))
  })
  return history
}

/** The only address of a service is forced up, and fails for a time. */
function forcedUp(forMs: number, endMs: number, faults: readonly HistoryStep[]): SimulatedHistory {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { stores: ['cloud'], isSigned: false }), 0)
  const pools = [{ owner: 'shop', site: 'ams', addresses: [AMS], feed: 'file' }] as const
  const service = { name: 'shop', pools, policy: 'all', check: 'usual', panic: 0, missingFamily: 'next_site' } as const
  addOutage(history, { mistake: 'forced up', service, server: 'ns1', condition: 'erring', atMs: 20_000, forMs })
  return { ...withNotices(history), steps: [...history.steps, ...faults], endMs }
}

function withNotices(history: SimulatedHistory): SimulatedHistory {
  history.judges.push(new NoticeJudge(history).judge)
  return history
}
