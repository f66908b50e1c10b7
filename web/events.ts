import type { Clock } from '../lib/os/time/clock.js';
import type { Exchange } from '../lib/pcsd/exchange.js';
import type { Feed } from './feed.js';
import { SECURITY_HEADERS } from './reply.js';
import type { Update } from './view/update.js';

/** Heartbeats let both sides detect a lost connection. */
const HEARTBEAT_MS = 5000;
/** A browser that falls further behind is disconnected. */
const MAX_BACKLOG_BYTES = 4 * 1024 * 1024;

/** Streams a feed's updates as server-sent events, until the browser disconnects or loses access. */
export function streamEvents(
  { request, response, query }: Exchange,
  feed: Feed,
  clock: Clock,
  isAuthorized: () => boolean,
): void {
  response.writeHead(200, {
    ...SECURITY_HEADERS,
    'Content-Type': 'text/event-stream',
    'Cache-Control': 'no-store',
    'X-Accel-Buffering': 'no',
  });
  const write = (text: string): void => {
    response.write(text);
    if (response.writableLength > MAX_BACKLOG_BYTES) response.destroy();
  };
  const send = (update: Update): void => {
    const id = update.kind === 'lost' ? '' : `id: ${update.version}\n`;
    write(`${id}data: ${JSON.stringify(update)}\n\n`);
  };
  // A reconnecting browser sends the last version that it received.
  const last = request.headers['last-event-id'];
  const stop = feed.listen(typeof last === 'string' ? last : (query.get('since') ?? undefined), send);
  let cancel = clock.after(HEARTBEAT_MS, beat);
  function beat(): void {
    if (!isAuthorized()) {
      stop();
      response.end();
      return;
    }
    write('event: beat\ndata:\n\n');
    cancel = clock.after(HEARTBEAT_MS, beat);
  }
  write('retry: 1000\n\n');
  response.on('close', () => {
    stop();
    cancel();
  });
}
