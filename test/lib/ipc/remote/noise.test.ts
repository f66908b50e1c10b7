import t from 'tap';
import { Handshake } from '../../../../lib/ipc/remote/noise.js';

const bytes = (hex: string): Buffer => Buffer.from(hex, 'hex');

/** The vector that implementations of the framework share, for this protocol. */
const SHARED = bytes('54686973206973206d7920417573747269616e20706572737065637469766521');
const PROLOGUE = bytes('4a6f686e2047616c74');
const INITIATOR = bytes('893e28b9dc6ca8d611ab664754b8ceb7bac5117349a4439a6b0569da977c464a');
const RESPONDER = bytes('bbdb4cdbd309f1a1f2e1456967fe288cadd6f712d65dc7b7793d5e63da6b375b');
const MESSAGES: readonly (readonly [payload: string, message: string])[] = [
  [
    '4c756477696720766f6e204d69736573',
    'ca35def5ae56cec33dc2036731ab14896bc4c75dbb07a61f879f8e3afa4c79447c37a89fc17813788d30df2d59501d6066f5f8aecc3406bbd9829f2d24a531b1',
  ],
  [
    '4d757272617920526f746862617264',
    '95ebc60d2b1fa672c1f46a8aa265ef51bfe38e7ccb39ec5be34069f1448088432f29d79368ef9de4e1ae7a362fb05bf0ad668e026bf5714554497b3a720461',
  ],
  ['462e20412e20486179656b', '7c01e898a6201f36aecee532e29cd0b7f8ffa29d3366ad0dce39a6'],
  ['4361726c204d656e676572', 'a9ff535aace3db6a1da1a7fb00fe2de2622bb373abad9fb42c00e0'],
  ['4a65616e2d426170746973746520536179', '6cfc49a3e65472edc2d0152abe5ce950170a8a47c959f30bd48b5f0aacf29adbfd'],
  [
    '457567656e2042f6686d20766f6e2042617765726b',
    '9bc86e6d974ed21ba04604a94aa68de21677eb409ead070c0cd569b069ee19ba142aa4c1a9',
  ],
];

t.test('messages match the published test vector', async (t) => {
  const initiator = new Handshake(SHARED, INITIATOR, PROLOGUE);
  const responder = new Handshake(SHARED, RESPONDER, PROLOGUE);
  const [[hello = '', first = ''] = [], [answer = '', second = ''] = [], ...rest] = MESSAGES;
  t.equal(initiator.write(bytes(hello)).toString('hex'), first);
  t.equal(responder.read(bytes(first), false).toString('hex'), hello);
  t.equal(responder.write(bytes(answer), bytes(first)).toString('hex'), second);
  t.equal(initiator.read(bytes(second), true).toString('hex'), answer);
  const sides = [initiator.finish('initiator'), responder.finish('responder')] as const;
  for (const [i, [payload, message]] of rest.entries()) {
    const [from, to] = i % 2 === 0 ? sides : [sides[1], sides[0]];
    t.equal(from.sending.encrypt(bytes(payload)).toString('hex'), message);
    t.equal(to.receiving.decrypt(bytes(message)).toString('hex'), payload);
  }
});

t.test('a wrong key, a wrong prologue and a replayed message are rejected', async (t) => {
  const initiator = new Handshake(SHARED, INITIATOR, PROLOGUE);
  const message = initiator.write();
  t.throws(() => new Handshake(Buffer.alloc(32, 1), RESPONDER, PROLOGUE).read(message, false), 'another key');
  t.throws(() => new Handshake(SHARED, RESPONDER, Buffer.from('other')).read(message, false), 'another prologue');
  const responder = new Handshake(SHARED, RESPONDER, PROLOGUE);
  responder.read(message, false);
  initiator.read(responder.write(undefined, message), true);
  const here = initiator.finish('initiator');
  const there = responder.finish('responder');
  const sent = here.sending.encrypt(Buffer.from('stop'));
  t.equal(there.receiving.decrypt(sent).toString(), 'stop');
  t.throws(() => there.receiving.decrypt(sent), 'a repeated message');
});
