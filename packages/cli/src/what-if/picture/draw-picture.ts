import type { SimulatedServiceBody, SimulationBody } from '@windrose/api'
import { WEIGHT_NOTES } from '@windrose/messages'
import { databaseLine, escapeXml, pictureTitle, withLinks } from './captions.ts'
import { MAP_WIDTH, type MapMoment, shapeDefinitions } from './draw-countries.ts'
import { drawLegend } from './draw-legend.ts'
import { drawMap, MAP_HEIGHT } from './draw-map.ts'
import { PICTURE_STYLE } from './picture-style.ts'
import { SiteFills } from './site-fills.ts'

const MARGIN = 24
const HEAD = 66
const MAP_STEP: number = MAP_HEIGHT + 34

/** The picture of one service as an SVG document: the present map, the map after the change, and the legend. */
export function drawPicture(body: SimulationBody, service: SimulatedServiceBody): string {
  const isChange = body.changes.length > 0
  const fills = new SiteFills(body.sites.map(({ name }) => name))
  const moments: readonly MapMoment[] = isChange ? ['before', 'after'] : ['only']
  const maps = moments.map((moment, i) => {
    const when = `<text x="0" y="16" class="when">${WHEN[moment]}</text>`
    const map = `<g transform="translate(0 20)">${drawMap(body.sites, service, moment, fills)}</g>`
    return `<g transform="translate(0 ${HEAD + i * MAP_STEP})">${moment === 'only' ? '' : when}${map}</g>`
  })
  const legend = drawLegend(body.sites, service, isChange, fills)
  const legendTop = HEAD + moments.length * MAP_STEP + 12
  const foot = legendTop + legend.height + 28
  const lines = [WEIGHT_NOTES[service.weighted.by], ...wrapLines(databaseLine(body))]
  const height = foot + lines.length * LINE_STEP
  const content = [
    `<text x="0" y="20" class="title">${escapeXml(pictureTitle(body, service))}</text>`,
    `<text x="0" y="42" class="small faint">${escapeXml(EXPLANATION)}</text>`,
    ...maps,
    `<g transform="translate(0 ${legendTop})">${legend.svg}</g>`,
    ...lines.map((line, i) => `<text x="0" y="${foot + i * LINE_STEP}" class="tiny faint">${withLinks(line)}</text>`),
  ]
  const width = MAP_WIDTH + 2 * MARGIN
  const whole = height + MARGIN
  return `<svg xmlns="http://www.w3.org/2000/svg" class="windrose" viewBox="0 0 ${width} ${whole}" width="${width}" height="${whole}" role="img" aria-label="${escapeXml(pictureTitle(body, service))}">
<title>${escapeXml(pictureTitle(body, service))}</title>
<style>${PICTURE_STYLE}</style>
<defs>${shapeDefinitions()}${fills.definitions()}</defs>
<rect class="ground" width="100%" height="100%"/>
<g transform="translate(${MARGIN} ${MARGIN})">${content.join('\n')}</g>
</svg>
`
}

const LINE_STEP = 15
const LINE_CHARACTERS = 150

function wrapLines(text: string): string[] {
  return text.match(new RegExp(`.{1,${LINE_CHARACTERS}}(?: |$)`, 'g')) ?? [text]
}

/** The caption of the map of each moment. */
export const WHEN: Readonly<Record<MapMoment, string>> = {
  before: 'Now',
  after: 'After (faded: no change)',
  only: '',
}

/** The sentence that says how to read a map. */
export const EXPLANATION =
  'Each country or region in the colour of the site that most of its clients get; stripes where a second site has a fifth of a country.'
