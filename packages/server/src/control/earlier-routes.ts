import type { FastifyInstance } from 'fastify'

/** The place where routes and response fields of earlier releases join the control API. It is called before today's routes are added. */
export function addEarlierRoutes(_server: FastifyInstance): void {}
