/** Preloaded into the processes of a lab by record.ts: appends what the daemons receive to the file in $WIRETAP. */
import { appendFileSync } from 'node:fs';
import { MessageGroup } from '../../../lib/clients/membership/messages.js';
import { FRAME, FrameReader } from '../../../lib/ipc/frame.js';

function record(channel: string, data: Buffer): void {
  const { WIRETAP: file = '', METRONOME_NODE: node } = process.env;
  appendFileSync(file, `${JSON.stringify({ node, channel, text: data.toString() })}\n`);
}

const { join } = MessageGroup.prototype;
MessageGroup.prototype.join = function (membership, ...rest) {
  const joinGroup = membership.join.bind(membership);
  membership.join = (group, { changed, received }) =>
    joinGroup(group, {
      changed,
      received(data, from) {
        record(group, data);
        received(data, from);
      },
    });
  return join.call(this, membership, ...rest);
};

const deliverFrame = FrameReader.prototype['deliverFrame'];
FrameReader.prototype['deliverFrame'] = function (frame) {
  const daemon = process.argv[2] ?? '';
  if (frame[0] === FRAME.request && /attrd|fenced/.test(daemon)) record(daemon, frame.subarray(5));
  deliverFrame.call(this, frame);
};
