/** `history events --follow`. */

import type { TextMask } from '../../../cib/options/secret-text.js';
import { CibError } from '../../../cib/result/error.js';
import { withClient } from '../../../lib/clients/with-client.js';
import { requireLive } from '../../../lib/history/live/access.js';
import { type FollowOptions, followEvents } from '../../../lib/history/live/follow.js';
import { configurationMask } from '../../../lib/history/live/quote.js';
import { type DescribedEvent, eventLine } from '../../../lib/history/timeline/describe.js';
import { onCancel } from '../../interruption.js';
import type { Session } from '../../session.js';
import { secretNames } from '../secrets.js';
import { explorerOf, hasSource } from './state.js';

/** Opens its own connection, because the stream outlasts a restart of the daemons. */
async function currentMask(session: Session): Promise<TextMask> {
  const { output } = await withClient(session.openCib(session.env), (cib) =>
    cib.call({ operation: 'query', section: 'configuration' }),
  );
  return configurationMask(output, await secretNames(session));
}

export const liveEvents = (session: Session, options: FollowOptions): AsyncIterable<DescribedEvent> =>
  followEvents(
    { ...session.daemons('crm'), env: session.env },
    { ...options, currentMask: () => currentMask(session) },
  );

/** Prints events until Ctrl-C, or until the reader of the output has gone. */
export async function streamEvents(session: Session): Promise<void> {
  const { console, options } = session;
  if (options.format === 'xml') throw new CibError('ENOTSUP', '--follow has only text and JSON output');
  const explorer = hasSource(session) ? await explorerOf(session) : undefined;
  if (explorer && !explorer.live)
    throw new CibError('EINVAL', 'cannot follow a report: run `history source live` first');
  await requireLive(session);
  if (!console.untilClosed)
    throw new CibError(
      'EINVAL',
      '--follow never ends, so it cannot be watched or piped here: pipe it in the system shell',
    );
  const ending = new AbortController();
  const { signal } = ending;
  onCancel(async () => ending.abort());
  void console.untilClosed(signal).then(() => ending.abort());
  try {
    for await (const event of liveEvents(session, { signal, isDetailed: Boolean(explorer?.detail) }))
      console.out(`${options.format === 'json' ? JSON.stringify(event) : eventLine(event)}\n`);
  } finally {
    ending.abort();
  }
}
