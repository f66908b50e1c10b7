import { deflateSync, inflateSync } from 'node:zlib';
import type { Request } from '../../cib/operations/request.js';
import type { GroupProtocol } from '../../lib/clients/membership/messages.js';
import { maybe } from '../../lib/ipc/schema.js';
import type { ReplicaMessage } from './replication/message.js';

/** Longer messages are compressed, which replicates a large CIB ten times faster. */
const MIN_COMPRESSED_LENGTH = 64 * 1024;
const BRACE = '{'.charCodeAt(0);

/** A line of JSON, followed by the unescaped text of the document, if any. */
function encode(message: ReplicaMessage<Update>): Buffer {
  const [head, text] =
    message.kind === 'document'
      ? [{ ...message, document: { ...message.document, text: '' } }, message.document.text]
      : [message, ''];
  const payload = `${JSON.stringify(head)}\n${text}`;
  return payload.length < MIN_COMPRESSED_LENGTH ? Buffer.from(payload) : deflateSync(payload, { level: 1 });
}

function decode(bytes: Buffer): ReplicaMessage<Update> {
  // No compressed message begins with a brace.
  const payload = (bytes[0] === BRACE ? bytes : inflateSync(bytes)).toString();
  const end = payload.indexOf('\n');
  const message = JSON.parse(payload.slice(0, end)) as ReplicaMessage<Update>;
  if (message.kind !== 'document') return message;
  return { ...message, document: { ...message.document, text: payload.slice(end + 1) } };
}

/** A change as it is multicast. */
export interface Update {
  /** The sender's serial number. */
  readonly number: number;
  readonly now: number;
  /** See `Job.isPeerRollback`. */
  readonly rollback?: boolean;
  readonly origin?: Request['origin'];
  /** In the client protocol's format. */
  readonly request: string;
}

const VERSION = { adminEpoch: 'number', epoch: 'number', numUpdates: 'number' } as const;

export const CIB_PROTOCOL: GroupProtocol<ReplicaMessage<Update>> = {
  group: 'cib',
  encode,
  decode,
  schema: {
    $kinds: {
      update: {
        update: {
          number: 'number',
          now: 'number',
          rollback: maybe('boolean'),
          request: 'string',
          origin: maybe({
            user: 'string',
            groups: maybe(['string']),
            client: 'string',
            node: maybe('string'),
            command: maybe('string'),
            comment: maybe('string'),
            shadow: maybe('string'),
            renames: maybe('string'),
            sudoUser: maybe('string'),
          }),
        },
      },
      state: {
        state: {
          version: VERSION,
          digest: 'string',
          sequence: 'number',
          term: 'number',
          configurationTerm: 'number',
          quorateEpoch: 'number',
          hasTrial: 'boolean',
          provenance: { history: 'string', isEmpty: 'boolean', isEdited: 'boolean', hasFinalTrial: 'boolean' },
          establishedTerm: 'number',
          hadQuorum: 'boolean',
          hasTickets: 'boolean',
          companions: 'number',
        },
      },
      document: {
        sequence: 'number',
        document: {
          text: 'string',
          configurationTerm: 'number',
          lineage: maybe({
            lastChanges: { $values: 'number' },
            quorateEpoch: maybe('number'),
            isEdited: maybe('boolean'),
          }),
          pending: maybe({
            sequence: 'number',
            version: VERSION,
            deadline: 'number',
            inverse: 'string',
            after: maybe('string'),
            user: 'string',
            stage: maybe('string'),
            owner: maybe('string'),
            status: maybe('string'),
          }),
        },
      },
      installed: { sequence: 'number' },
      presence: { term: 'number', quorate: 'boolean', nodes: ['number'] },
      established: { term: 'number', word: 'number' },
      unstored: { term: 'number', word: 'number' },
      silent: { members: ['string'], group: 'string' },
      responsive: {},
      leaving: {},
      stored: { sequence: 'number' },
      audit: {},
      digest: { sequence: 'number', digest: 'string' },
    },
  },
};
