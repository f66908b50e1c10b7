import type { Membership } from '../../../lib/clients/membership/membership.js';

/**
 * The fields that the messages of controllers and fencers have gained since protocol 1, except `isIdle`: a DC of this
 * build waits to receive its own.
 */
const NEWER_FIELDS = new Set([
  'boot',
  'awaitsInFlight',
  'fencingTargets',
  'hasTimeouts',
  'marksReleases',
  'silent',
  'isConfirmation',
  'hasRestarted',
  'sendsHeartbeats',
  'switching',
  'staysOff',
]);
const EXTENDED_GROUPS = /controller|fencer/;

function withoutNewerFields(group: string, body: Buffer): Buffer {
  if (body.length === 0 || !EXTENDED_GROUPS.test(group)) return body;
  const message = JSON.parse(body.toString(), (key, value) => (NEWER_FIELDS.has(key) ? undefined : value));
  if (message?.kind === 'synced') message.standby = undefined;
  return Buffer.from(JSON.stringify(message));
}

function translate(group: string, data: Buffer, change: object): Buffer {
  const bodyStart = data.indexOf('\n') + 1;
  const header = JSON.stringify({ ...JSON.parse(data.toString('utf8', 0, bodyStart)), ...change });
  return Buffer.concat([Buffer.from(`${header}\n`), withoutNewerFields(group, data.subarray(bodyStart))]);
}

/**
 * Makes a daemon offer only protocol 1, and neither send nor see the fields that were added since. Its decisions stay
 * those of this build: the system tests run the real release.
 */
export function speakProtocol1(membership: Membership): Membership {
  const join: Membership['join'] = async (name, listener) => {
    const group = await membership.join(name, {
      ...listener,
      received: (data, from) => listener.received(translate(name, data, {}), from),
    });
    return Object.create(group, { send: { value: (data: Buffer) => group.send(translate(name, data, { max: 1 })) } });
  };
  return Object.create(membership, { join: { value: join } });
}
