import { type Browser, chromium } from 'playwright-core'

/**
 * Replaces playwright's list: what contacts other hosts or holds pages back, and the suggestions of the address bar, which are two
 * pages that cost more than the rest of the browser.
 */
const WITHOUT = [
  ...['AimEnabled', 'MediaRouter', 'NetworkTimeServiceQuerying', 'OptimizationHints', 'PreconnectToSearch'],
  ...['HttpsFirstBalancedModeAutoEnable', 'HttpsUpgrades', 'PaintHolding'],
  ...['WebUIOmniboxAimPopup', 'WebUIOmniboxPopup'],
]

/** Chromium looks up its maker's hosts despite all switches. So only loopback resolves, and without a query. */
const ONLY_LOOPBACK = '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*, EXCLUDE localhost'

/** Debian's Chromium, configured to connect only to the server of the page. */
export function openBrowser(): Promise<Browser> {
  const quiet = ['--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update']
  return chromium.launch({
    executablePath: process.env['CHROMIUM'] ?? '/usr/bin/chromium',
    chromiumSandbox: process.getuid?.() !== 0,
    args: ['--disable-gpu', '--disable-sync', `--disable-features=${WITHOUT}`, ONLY_LOOPBACK, ...quiet],
  })
}
