import type { JSX } from 'preact'

const root = document.documentElement

/** The system's theme, unless the user has chosen another one in this browser. */
export function applyTheme(): void {
  const chosen = localStorage.getItem('theme')
  if (chosen !== null) root.dataset['theme'] = chosen
}

/** The button that switches between the light and the dark theme. */
export function ThemeButton(): JSX.Element {
  const change = (): void => {
    const isDark = root.dataset['theme'] ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light')
    root.dataset['theme'] = isDark === 'dark' ? 'light' : 'dark'
    localStorage.setItem('theme', root.dataset['theme'])
  }
  return (
    <button type="button" class="link" onClick={change}>
      Switch theme
    </button>
  )
}
