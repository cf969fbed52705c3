import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import { AGENT_ADDRESS, ORIGIN_PORT } from './origins.ts'

/** Loaded before an agent, so that the origins can tell its probes from those of the servers, which have the same check. */
const { connect } = net
net.connect = ((options: net.TcpNetConnectOpts, ...rest: []) =>
  connect(
    options.port === ORIGIN_PORT ? { ...options, localAddress: AGENT_ADDRESS } : options,
    ...rest,
  )) as typeof connect
syncBuiltinESMExports()
