import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { WEIGHT_NOTES, WEIGHT_WORDS } from '@windrose/messages'
import { formatAlignedPercent } from '@windrose/text'
import { databaseLine, escapeXml, pictureTitle, withLinks } from './captions.ts'
import { MAP_WIDTH, type MapMoment, shapeDefinitions } from './draw-countries.ts'
import { drawLegend } from './draw-legend.ts'
import { drawMap, MAP_HEIGHT } from './draw-map.ts'
import { EXPLANATION, WHEN } from './draw-picture.ts'
import { areaTables, capacityTable, demandSection, movesTable } from './page-tables.ts'
import { PICTURE_STYLE } from './picture-style.ts'
import { SiteFills } from './site-fills.ts'

/** Writes a simulation as one self-contained HTML page, with maps, legend and tables of each service. */
export function writePage(body: SimulationBody): string {
  const { before, changes, notes, seconds } = body
  const verdicts = before.verdicts === 'present' ? 'current health and overrides' : 'every endpoint up'
  const what = changes.length === 0 ? 'Where clients are sent' : `What if: ${changes.join(', ')}`
  const parts = [
    `<h1>${escapeXml(what)}</h1>`,
    hiddenDefinitions(shapeDefinitions()),
    `<p class="faint">${escapeXml(`${before.file}, revision ${before.revision}, ${verdicts}`)}</p>`,
    ...body.services.filter(({ isBrief }) => !isBrief).map((service, i) => serviceSection(body, service, i)),
    demandSection(body),
    ...notes.map((note) => `<p>Note: ${escapeXml(note)}</p>`),
    `<p class="faint">${withLinks(databaseLine(body))}. Counted over the whole address space, nothing sampled, in ${seconds.toFixed(2)} s.</p>`,
  ]
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeXml(what)}</title>
<style>${PAGE_STYLE}${PICTURE_STYLE}</style>
</head>
<body class="windrose">
${parts.join('\n')}
</body>
</html>
`
}

function serviceSection(body: SimulationBody, service: SimulatedServiceBody, index: number): string {
  const isChange = body.changes.length > 0
  // The ids of fills contain the service, because all pictures of a page share one namespace.
  const fills = new SiteFills(
    body.sites.map(({ name }) => name),
    `s${index}-`,
  )
  const moments: readonly MapMoment[] = isChange ? ['before', 'after'] : ['only']
  const maps = moments.map((moment) => {
    const drawing = svg(drawMap(body.sites, service, moment, fills), MAP_HEIGHT)
    const caption = moment === 'only' ? '' : `<figcaption>${WHEN[moment]}</figcaption>`
    return `<figure>${caption}${drawing}</figure>`
  })
  const legend = drawLegend(body.sites, service, isChange, fills)
  const moved = isChange
    ? `<p><b>${formatAlignedPercent(service.weighted.moved)}</b> of ${WEIGHT_WORDS[service.weighted.by]}, <b>${formatAlignedPercent(service.ipv4.moved)}</b> of the /24s and <b>${formatAlignedPercent(service.ipv6.moved)}</b> of the /48s move.</p>`
    : ''
  return [
    `<section><h2>${escapeXml(pictureTitle(body, service))}</h2>${moved}`,
    hiddenDefinitions(fills.definitions()),
    `<div class="maps">${maps.join('')}</div>`,
    `<p class="faint">${escapeXml(EXPLANATION)} Hover over a country for its numbers. ${WEIGHT_NOTES[service.weighted.by]}</p>`,
    `<div class="legend">${svg(legend.svg, legend.height + 4)}</div>`,
    `<div class="tables">${[movesTable(service), capacityTable(service), ...areaTables(service)].join('')}</div>`,
    '</section>',
  ].join('\n')
}

function hiddenDefinitions(content: string): string {
  return `<svg width="0" height="0" class="definitions" aria-hidden="true"><defs>${content}</defs></svg>`
}

function svg(content: string, height: number): string {
  return `<svg viewBox="0 0 ${MAP_WIDTH} ${height}" role="img">${content}</svg>`
}

/** The style of the page around the maps, with the same colours. */
const PAGE_STYLE = `
body { margin: 0 auto; padding: 28px clamp(16px, 3vw, 48px); max-width: 1900px; background: var(--ground); color: var(--ink);
  font: 15px/1.45 system-ui, -apple-system, "Segoe UI", "Helvetica Neue", Arial, sans-serif; }
h1 { font-size: 25px; margin: 0 0 4px; }
h2 { font-size: 19px; margin: 34px 0 4px; }
h3 { font-size: 15px; margin: 0 0 6px; }
p { margin: 4px 0 10px; }
.faint { color: var(--faint); }
.definitions { position: absolute; }
.maps { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 640px), 1fr)); gap: 10px 28px; }
figure { margin: 0; }
figure:only-child { max-width: 1150px; }
figcaption { font-weight: 650; font-size: 14px; margin: 4px 0; }
.maps svg, .legend svg { width: 100%; height: auto; display: block; }
.legend { max-width: 1000px; margin: 10px 0 18px; }
.tables { display: flex; flex-wrap: wrap; gap: 22px 44px; align-items: flex-start; }
table { border-collapse: collapse; font-size: 14px; font-variant-numeric: tabular-nums; }
th, td { padding: 3px 14px 3px 0; text-align: right; white-space: nowrap; border-bottom: 1px solid var(--empty); }
th { font-weight: 600; color: var(--faint); }
th:first-child, td:first-child, td.text { text-align: left; }
.over { color: #d55e00; font-weight: 650; }
details { margin-top: 6px; }
summary { cursor: pointer; color: var(--faint); }
@media print {
  body { padding: 0; font-size: 11px; max-width: none; }
  .maps { grid-template-columns: 1fr; }
  section { break-inside: auto; }
  figure, .legend, tr { break-inside: avoid; }
  figure { max-width: 100%; }
}
`
