import type { Clock } from '../lib/os/time/clock.js';
import type { Exchange } from '../lib/pcsd/exchange.js';
import type { Feed } from './feed.js';
import { SECURITY_HEADERS } from './reply.js';
import type { Update } from './view/update.js';

/** Milliseconds after which something is sent whatever happens: either side notices by that if the other is gone. */
const HEARTBEAT = 5000;
/** Bytes that may wait for a browser that does not read. */
const BACKLOG = 4 * 1024 * 1024;

/** Server-sent events: the changes of a feed since the version that the browser has, until it goes. */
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
    if (response.writableLength > BACKLOG) response.destroy();
  };
  const tell = (update: Update): void => {
    const id = update.kind === 'lost' ? '' : `id: ${update.version}\n`;
    write(`${id}data: ${JSON.stringify(update)}\n\n`);
  };
  // Browsers that come back say what they have heard last
  const last = request.headers['last-event-id'];
  const stop = feed.listen(typeof last === 'string' ? last : (query.get('since') ?? undefined), tell);
  let cancel = clock.after(HEARTBEAT, beat);
  function beat(): void {
    if (!isAuthorized()) {
      stop();
      response.end();
      return;
    }
    write('event: beat\ndata:\n\n');
    cancel = clock.after(HEARTBEAT, beat);
  }
  write('retry: 1000\n\n');
  response.on('close', () => {
    stop();
    cancel();
  });
}
