import {
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  type KeyObject,
} from 'node:crypto';

/**
 * The handshake `Noise_NNpsk0_25519_AESGCM_SHA256` ("The Noise Protocol Framework", revision 34): mutual authentication
 * by a pre-shared key, with forward secrecy. TLS-PSK would do the same, but not every runtime has it.
 */

const NAME = 'Noise_NNpsk0_25519_AESGCM_SHA256';
const KEY_SIZE = 32;
const TAG_SIZE = 16;
/** Largest message, in bytes. */
const MAX_MESSAGE = 65_535;
/** Largest plaintext of one message, in bytes. */
export const MAX_PLAIN = MAX_MESSAGE - TAG_SIZE;

const EMPTY = Buffer.alloc(0);
const sha256 = (...parts: readonly Buffer[]): Buffer =>
  parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest();
const hmac = (key: Buffer, ...parts: readonly Buffer[]): Buffer =>
  parts.reduce((hash, part) => hash.update(part), createHmac('sha256', key)).digest();

/** The framework's `HKDF` function. */
function deriveKeys(chainingKey: Buffer, material: Buffer): [Buffer, Buffer, Buffer] {
  const root = hmac(chainingKey, material);
  const first = hmac(root, Buffer.of(1));
  const second = hmac(root, first, Buffer.of(2));
  return [first, second, hmac(root, second, Buffer.of(3))];
}

/** Encrypts one direction. The nonce is a counter, so dropped, replayed and reordered messages are detected. */
export class Cipher {
  private count = 0n;

  constructor(private readonly key: Buffer) {}

  private nonce(): Buffer {
    const nonce = Buffer.alloc(12);
    nonce.writeBigUInt64BE(this.count++, 4);
    return nonce;
  }

  encrypt(plain: Buffer, associated: Buffer = EMPTY): Buffer {
    const cipher = createCipheriv('aes-256-gcm', this.key, this.nonce());
    cipher.setAAD(associated);
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  }

  /** @throws Error if authentication fails */
  decrypt(message: Buffer, associated: Buffer = EMPTY): Buffer {
    if (message.length < TAG_SIZE) throw new Error('message is too short');
    const end = message.length - TAG_SIZE;
    const cipher = createDecipheriv('aes-256-gcm', this.key, this.nonce(), { authTagLength: TAG_SIZE });
    cipher.setAAD(associated);
    cipher.setAuthTag(message.subarray(end));
    return Buffer.concat([cipher.update(message.subarray(0, end)), cipher.final()]);
  }
}

/** The two directions of an authenticated connection. */
export interface Ciphers {
  readonly sending: Cipher;
  readonly receiving: Cipher;
}

// DER of X25519 keys (RFC 8410), before their 32 bytes.
const PRIVATE_PREFIX = Buffer.from('302e020100300506032b656e04220420', 'hex');
const PUBLIC_PREFIX = Buffer.from('302a300506032b656e032100', 'hex');

const privateKey = (bytes: Buffer): KeyObject =>
  createPrivateKey({ key: Buffer.concat([PRIVATE_PREFIX, bytes]), format: 'der', type: 'pkcs8' });
const publicKey = (bytes: Buffer): KeyObject =>
  createPublicKey({ key: Buffer.concat([PUBLIC_PREFIX, bytes]), format: 'der', type: 'spki' });
const publicBytes = (key: KeyObject): Buffer =>
  createPublicKey(key as never)
    .export({ format: 'der', type: 'spki' })
    .subarray(PUBLIC_PREFIX.length);

/** One side of the handshake. Each side writes one message and reads one; the initiator writes first. */
export class Handshake {
  private chainingKey: Buffer;
  private hash: Buffer;
  private cipher: Cipher | undefined;
  private readonly ephemeral: KeyObject;

  /**
   * @param shared the pre-shared key, 32 bytes
   * @param random 32 fresh random bytes for the ephemeral key
   * @param prologue context data that must be equal on both sides
   */
  constructor(shared: Buffer, random: Buffer, prologue: Buffer) {
    this.hash = Buffer.from(NAME);
    this.chainingKey = this.hash;
    this.mixHash(prologue);
    this.ephemeral = privateKey(random);
    const [chainingKey, hash, key] = deriveKeys(this.chainingKey, shared);
    this.chainingKey = chainingKey;
    this.mixHash(hash);
    this.cipher = new Cipher(key);
  }

  /** @param theirs the initiator's message, when writing the response */
  write(payload: Buffer = EMPTY, theirs?: Buffer): Buffer {
    const own = publicBytes(this.ephemeral);
    this.mixEphemeral(own);
    if (theirs) this.mixSecret(theirs);
    const sealed = (this.cipher as Cipher).encrypt(payload, this.hash);
    this.mixHash(sealed);
    return Buffer.concat([own, sealed]);
  }

  /**
   * @param answers whether the message answers one of ours
   * @throws Error if the other side has another key
   */
  read(message: Buffer, answers: boolean): Buffer {
    if (message.length < KEY_SIZE + TAG_SIZE) throw new Error('message is too short');
    this.mixEphemeral(message.subarray(0, KEY_SIZE));
    if (answers) this.mixSecret(message);
    const sealed = message.subarray(KEY_SIZE);
    const payload = (this.cipher as Cipher).decrypt(sealed, this.hash);
    this.mixHash(sealed);
    return payload;
  }

  finish(side: 'initiator' | 'responder'): Ciphers {
    const [first, second] = deriveKeys(this.chainingKey, EMPTY);
    const toResponder = new Cipher(first);
    const toInitiator = new Cipher(second);
    return side === 'initiator'
      ? { sending: toResponder, receiving: toInitiator }
      : { sending: toInitiator, receiving: toResponder };
  }

  private mixHash(data: Buffer): void {
    this.hash = sha256(this.hash, data);
  }

  private mixKey(material: Buffer): void {
    const [chainingKey, key] = deriveKeys(this.chainingKey, material);
    this.chainingKey = chainingKey;
    this.cipher = new Cipher(key);
  }

  private mixEphemeral(bytes: Buffer): void {
    this.mixHash(bytes);
    this.mixKey(bytes);
  }

  private mixSecret(message: Buffer): void {
    const theirs = publicKey(message.subarray(0, KEY_SIZE));
    this.mixKey(diffieHellman({ privateKey: this.ephemeral, publicKey: theirs }));
  }
}
