// Every web server of the lab: endpoints, and receivers of notifications. It reads and writes files in its folder.
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import net from 'node:net'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import tls from 'node:tls'

async function answer(request, response) {
  const { method, headers, url, socket } = request
  const body = await text(request).catch(() => '')
  if (method === 'POST') appendFileSync('posts', `${headers.host}${url} ${body}\n`)
  const isKnown = method === 'POST' || ['/', '/healthz', '/readyz'].includes(url)
  const load = `${socket.localAddress}.load`
  if (existsSync(load)) response.setHeader('X-Load', readFileSync(load, 'utf8'))
  response.writeHead(existsSync(`${socket.localAddress}.fails`) ? 503 : isKnown ? 200 : 404).end('ok\n')
}

/** Lets the client ask for STARTTLS, as on port 587. */
function offerTls(socket) {
  socket.on('error', () => socket.destroy()).write('220 lab\r\n')
  socket.once('data', () => {
    socket.write('250-lab\r\n250 STARTTLS\r\n')
    socket.once('data', () => {
      socket.write('220 go on\r\n')
      takeMail(new tls.TLSSocket(socket, { isServer: true, ...identity }))
    })
  })
}

/** Accepts every login and every mail, and keeps all that the client says. */
function takeMail(socket) {
  let isData = false
  createInterface({ input: socket })
    .on('error', () => socket.destroy())
    .on('line', (line) => {
      appendFileSync('mails', `${line}\n`)
      if (isData && line !== '.') return
      isData = line === 'DATA'
      socket.write(`${MAIL_REPLIES[line.slice(0, 4)] ?? '250 ok'}\r\n`)
    })
}

const MAIL_REPLIES = { EHLO: '250-lab\r\n250 AUTH PLAIN', AUTH: '235 ok', DATA: '354 go on', QUIT: '221 bye' }

const identity = { key: readFileSync('web.key'), cert: readFileSync('web.crt') }
http.createServer(answer).listen(80, '0.0.0.0')
net.createServer(offerTls).listen(587, '0.0.0.0')
https.createServer(identity, answer).listen(443, '0.0.0.0')
