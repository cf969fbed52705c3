/** How the search reads and ranks. VitePress sends these functions to the browser as text, so each can use only its arguments. */
import type { DefaultTheme } from 'vitepress'

interface Section {
  readonly id: string
  readonly title: string
  /** The headings above the section's own. */
  readonly titles: readonly string[]
  readonly text: string
}

type SearchOptions = NonNullable<NonNullable<DefaultTheme.LocalSearchOptions['miniSearch']>['searchOptions']>
type Hit = Parameters<NonNullable<SearchOptions['filter']>>[0]

/** `subjects` is docs/subjects.md, with the links of the site. */
export const searchWith = (subjects: string): DefaultTheme.LocalSearchOptions => ({
  detailedView: true,
  miniSearch: {
    options: {
      // Only the build calls this one.
      extractField: (section, field) => fieldOf(section, field, subjects),
      tokenize: termsOf,
      // VitePress passes this on, although its type lacks it.
      ...{ fields: ['title', 'titles', 'subjects', 'text'] },
    },
    searchOptions: {
      boost: { text: 1, title: 0.2, subjects: 0.1, titles: 0.01 },
      bm25: { k: 3, b: 0.6, d: 0 },
      weights: { prefix: 0.1, fuzzy: 0.1 },
      boostTerm: importanceOf,
      boostDocument: weightOf,
      filter: rescore,
      // Only the last word can be unfinished.
      prefix: (_, i, terms) => i === terms.length - 1,
      fuzzy: (term) => (/^[~=]/.test(term) ? false : term.length > 7 ? 2 : term.length > 4 ? 1 : false),
    },
  },
})

/**
 * A section's heading, its opening and its entries among the subjects count as repeated text. A high boost of the field `title` would
 * overrate common words that are rare in headings.
 */
function fieldOf(section: Section, field: string, subjects: string): string {
  if (field !== 'text' && field !== 'subjects') return section[field as keyof Section] as string
  const opening = /^.{0,200}\S*/s.exec(section.text)![0]
  const link = `](${section.id.replace('/#', '/index.html#').replace('.html#', '.md#')})`
  const entries = subjects.split('\n').flatMap((line) => (line.endsWith(link) ? line.slice(0, -link.length) : []))
  if (field === 'subjects') return entries.join(' ')
  return [...Array(4).fill([section.title, ...entries].join(' ')), ...section.titles, opening, section.text].join(' ')
}

/**
 * The terms of a section's field, or else of a question. A word becomes its stem. One with synonyms becomes its group, such as `~endpoint`,
 * and also counts a little as itself, `=backend`.
 */
function termsOf(text: string, field?: string): string[] {
  const filler = new RegExp(
    `^(${`a about am an and any are as at be been by can could did do does for from get gets getting got had has have how i if in into is it its
      me my of on or our s should so some that the their them there this to us want was way we were what when which will with
      would you your`.replace(/\s+/g, '|')})$`,
  )
  const synonyms = `
    site datacenter dc region pop, endpoint backend origin upstream, server node, check healthcheck probe, store redis valkey,
    client customer visitor user, colleague employee coworker teammate person people, administrator admin,
    configuration config configure, folder directory, address ip, certificate cert, tls ssl, zone domain,
    geo geoip geolocation geodns geographic, kubernetes k8s, container docker podman, dashboard ui gui, memory ram, cpu processor,
    log logfile journal, availability uptime sla slo, page alert alarm notify notification, silence mute suppress snooze, steer route,
    answer response reply, ddos flood, add create onboard, remove delete retire decommission, change edit modify, rollback revert undo,
    rotate rollover, restart reboot, validate valid verify lint, migrate migration import convert, deploy deployment,
    lower reduce shorten decrease, raise increase, another second third additional, several multiple,
    down dead die died dies crash offline unhealthy, lost lose forgot forgotten, stolen hacked compromised leaked,
    stuck hang hung frozen, differ different inconsistent disagree, wrong incorrect bad, refuse reject, fail failure broken,
    expire expiry expiration, sticky stickiness affinity persistence, share percent percentage, fast faster quick quickly speed,
    limit maximum max restrict cap, show see view, automatic automatically auto, manual manually, command cli, minimum min,
    auth authentication authorization, keep kept, leave left, send sent, slow slowly, install installation, service application app,
    cancel abort, nearest closest, restore rebuild, transfer axfr, ipv6 aaaa, full fill, uneven unbalanced imbalance,
    drill exercise rehearse, machine vm instance, large big huge, spill overflow spillover, allowlist whitelist,
    compare comparison versus vs, plan preview, recover recovery`
  // Cuts endings off, so that "draining" finds "drained".
  const stemOf = (word: string) =>
    word
      .replace(/(?<=..[^isu])(?<!alia)s$/, '')
      .replace(/(?<=...)(?<!^not|^read)(y?ing|ion|[iy]?ed|i?e|y)$/, '')
      .replace(/(?<=..(\D))\1$/, '')
  const groups = new Map(
    synonyms.split(',').flatMap((group) =>
      group
        .trim()
        .split(' ')
        .map((word, _, [first]) => [stemOf(word), `~${first}`] as const),
    ),
  )
  const stems = text
    .toLowerCase()
    .replace(/&#?\w+;/g, ' ')
    .replace(/data ?cent(er|re)/g, 'datacenter')
    .replace(
      /\b(post-mortem|roll back|fail over|fail back|back up|set[ -]up|route 53|e-mail|on[ -]call|quick start)\b/g,
      (two) => two.replace(/\W/, ''),
    )
    .replace(/\b(name|dns) ?server/g, 'server')
    .replace(/\b(log|sign)[ -]in\b/g, 'login')
    .replace(/\b(turn|switch) on\b/g, 'enable')
    .replace(/\b(turn|switch) off\b/g, 'disable')
    .replace(/\bhealth[ -]check/g, 'check')
    .replace(/\bip address/g, 'address')
    .replace(/\b(web|app|real|backend|origin) server|\bpool member/g, 'backend')
    .replace(/operating system/g, 'os')
    .replace(/\b(mov|switch)(e|ing)? (from|off)\b/g, 'migrate')
    .replace(/\bout of service\b/g, 'out of rotation')
    .replace(/\bupdate (?=windrose|the fleet)/g, 'upgrade ')
    .replace(/\bup and down\b/g, 'flapping')
    .replace(/single sign[ -]on/g, 'sso')
    .replace(/license/g, 'licence')
    .replace(/\b(\w+n['’]t|cannot)\b/g, 'not')
    .split(/[^\p{L}\p{N}_]+/u)
    // A name such as `stores_lost` is found whole, and by its parts.
    .flatMap((word) => (word.includes('_') ? [word, ...word.split('_')] : word))
    .filter((word) => word !== '' && !filler.test(word))
    .map(stemOf)
  const grouped = stems.filter((stem) => groups.has(stem))
  const terms = [...grouped.map((stem) => `=${stem}`), ...stems.map((stem) => groups.get(stem) ?? stem)]
  // The index keeps the bare stem too, for typos and unfinished words.
  return field === undefined ? [...new Set(terms)] : [...terms, ...grouped]
}

/** Vague words are rare in a manual, so their rarity alone would overrate them. */
function importanceOf(term: string): number {
  if (term.startsWith('=')) return 0.3
  const vague = `
    after alread current currentl exist find giv go goe handl happen just know last less let mak manag mark mean mor need new now old
    one other own possibl put run safel setup someon specific stop support tak than use whether windros work ~another ~differ ~keep
    ~send ~show`
  return vague.split(/\s+/).includes(term) ? 0.25 : 1
}

/**
 * MiniSearch multiplies a score by the number of matching terms, near misses included, which favours long sections. This softens that, and
 * favours a heading that has several words of the question, and few others.
 * The filter is the only hook before the results are sorted.
 */
function rescore(hit: Hit): boolean {
  const words = hit.queryTerms.filter((term) => !term.startsWith('=') && Object.hasOwn(hit.match, term))
  const inHeading = words.filter((word) =>
    hit.match[word]!.some((field) => field === 'title' || field === 'subjects'),
  ).length
  const headingLength = hit['title'].match(/[^ ._]{3,}/g)?.length ?? 0
  hit.score *= Math.sqrt(words.length || 1) / hit.queryTerms.length
  hit.score *= 1 + inHeading / (headingLength + 3) + 0.2 * Math.max(0, inHeading - 1)
  // A kind of problem, typed as `status` prints it, leads to its remedy.
  if (words.length === 1 && hit.id.includes('/troubleshooting.') && inHeading === 1 && /^[a-z]+$/.test(hit['title']))
    hit.score *= 2
  // VitePress highlights these.
  hit.match = Object.fromEntries(Object.entries(hit.match).map(([term, fields]) => [term.replace(/^[~=]/, ''), fields]))
  return true
}

/** Most readers run windrose. They want today's steps before the past, the internals and the fine print. */
function weightOf(page: string): number {
  if (page.startsWith('/docs/subjects.')) return 0.1
  if (/^\/(CHANGELOG|CONTRIBUTING|test\/)|\/(decisions\/|specification\/|architecture)|^\/docs\/#/.test(page))
    return 0.4
  if (/^\/bench\/|\/(configuration-keys|checks-from-others|tutorial)/.test(page)) return 0.6
  return /\/how-to\/(?!upgrade)|\/(configuration|services|zones|sources|server)\.html/.test(page) ? 1.15 : 1
}
