/** The script for web pages that `windrose learn --script` prints. docs/how-to/learn-from-users.md says how to use it. */
export const PAGE_SCRIPT = `// Measures round trips to your sites for "windrose learn". It sets no cookie and sends no identifier.
//
//   <script async src="/windrose.js" data-share="0.01" data-report="/empty"
//     data-sites="fra=https://fra.www.example.com/empty iad=https://iad.www.example.com/empty"></script>
(() => {
  const { share = '0.01', report = '/', sites = '' } = document.currentScript.dataset
  if (!(Math.random() < Number(share)) || navigator.connection?.saveData) return
  const options = { mode: 'no-cors', cache: 'no-store', credentials: 'omit', referrerPolicy: 'no-referrer' }

  // The first of three requests also opens the connection, so the least time is one round trip.
  async function measure(url) {
    let least = Infinity
    for (let i = 0; i < 3; i++) {
      const start = performance.now()
      await fetch(url, { ...options, signal: AbortSignal.timeout(5000) })
      least = Math.min(least, performance.now() - start)
    }
    return least
  }

  async function run() {
    const chosen = sites.trim().split(/\\s+/).map((site) => [Math.random(), site]).sort((a, b) => a[0] - b[0]).slice(0, 5)
    const times = []
    for (const [, site] of chosen) {
      const at = site.indexOf('=')
      const ms = await measure(site.slice(at + 1)).catch(() => undefined)
      // Browsers slow down pages that nobody looks at.
      if (document.hidden) return
      if (ms !== undefined) times.push(site.slice(0, at) + ':' + Math.round(ms))
    }
    const url = report + (report.includes('?') ? '&' : '?') + 'windrose-rtt=' + times.join(',')
    if (times.length > 1) await fetch(url, options).catch(() => undefined)
  }

  if (document.readyState === 'complete') run()
  else addEventListener('load', run)
})()`
