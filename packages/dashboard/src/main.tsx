/**
 * The page that the control API serves at `/`. It uses only the public routes.
 *
 * Read `app.tsx` first. Each tab has a folder, `sites/` and `map/` show the sites in several tabs, and `client/` talks to the server.
 */

import { render } from 'preact'
import { App } from './app.tsx'
import { applyTheme } from './theme.tsx'

applyTheme()
render(<App />, document.body)
