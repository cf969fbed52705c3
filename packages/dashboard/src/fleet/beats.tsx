import type { JSX } from 'preact'

const MAX = 40
const STEP = 5

/** One bar for each moment, newest on the right: low for a good probe, high for a failed one. */
export function Beats({ beats }: { readonly beats: string }): JSX.Element {
  const first = MAX - beats.length
  const draw = (letter: string, height: number): string =>
    [...beats].map((one, i) => (one === letter ? `M${(first + i) * STEP} 22v-${height}h4v${height}z` : '')).join('')
  return (
    <svg class="beats" viewBox={`0 0 ${MAX * STEP} 22`} preserveAspectRatio="none" aria-hidden="true">
      <path class="unknown" d={Array.from({ length: MAX }, (_, i) => `M${i * STEP} 22v-1h4v1z`).join('')} />
      <path class="good" d={draw('+', 7)} />
      <path class="bad" d={draw('-', 22)} />
    </svg>
  )
}
