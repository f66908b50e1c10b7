/** The replies to the latest changes, so that a page that has lost one can find out what happened. */
import type { HttpResponse } from '../lib/pcsd/exchange.js';
import { failure, reply } from './reply.js';
import type { Route, RouteContext } from './route.js';

/** For all users. */
const MAX_ATTEMPTS = 64;

const RUNNING = reply(202, 'application/json', '{}');
const UNKNOWN = failure(404, 'The request did not arrive, or the server has restarted. Check before you try again.');
const CRASHED = failure(500, 'The request failed with an internal error.');

const replies = new Map<string, HttpResponse | undefined>();

const keyOf = ({ user, exchange }: RouteContext): string => JSON.stringify([user.name, exchange.query.get('attempt')]);

/** Keeps a route's reply under the id that the page gives as `attempt`. */
export const remembered = (route: Route): Route => ({
  ...route,
  async run(context) {
    const key = keyOf(context);
    replies.set(key, RUNNING);
    for (const old of [...replies.keys()].slice(0, -MAX_ATTEMPTS)) replies.delete(old);
    let response: HttpResponse | undefined = CRASHED;
    try {
      response = await route.run(context);
      return response;
    } finally {
      replies.set(key, response);
    }
  },
});

export const ATTEMPT_ROUTE: Route = { method: 'GET', run: (context) => replies.get(keyOf(context)) ?? UNKNOWN };
