// Every web server of the lab: endpoints, and receivers of notifications. It reads and writes files in its folder.
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import { text } from 'node:stream/consumers'

async function answer(request, response) {
  const { method, headers, url, socket } = request
  const body = await text(request).catch(() => '')
  if (method === 'POST') appendFileSync('posts', `${headers.host}${url} ${body}\n`)
  const isKnown = method === 'POST' || ['/', '/healthz', '/readyz'].includes(url)
  const load = `${socket.localAddress}.load`
  if (existsSync(load)) response.setHeader('X-Load', readFileSync(load, 'utf8'))
  response.writeHead(existsSync(`${socket.localAddress}.fails`) ? 503 : isKnown ? 200 : 404).end('ok\n')
}

http.createServer(answer).listen(80, '0.0.0.0')
https.createServer({ key: readFileSync('web.key'), cert: readFileSync('web.crt') }, answer).listen(443, '0.0.0.0')
