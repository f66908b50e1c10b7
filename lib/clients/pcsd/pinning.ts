import { createHash } from 'node:crypto';
import { isIP } from 'node:net';
import { connect, type TLSSocket } from 'node:tls';
import { isLabCopy } from '../../os/lab.js';

/** pcsd's certificates are self-signed, so a host is recognised by the certificate it had at `pcs host auth`. */

/** SHA-256 of a certificate in DER form, as `openssl x509 -fingerprint -sha256` prints it. */
export const fingerprintOf = (certificate: Buffer): string =>
  createHash('sha256')
    .update(certificate)
    .digest('hex')
    .toUpperCase()
    .replace(/..(?!$)/g, '$&:');

export class CertificateChanged extends Error {
  override readonly name = 'CertificateChanged';

  constructor(fingerprint: string) {
    super(`the certificate of pcsd has changed; its SHA-256 fingerprint is now ${fingerprint}`);
  }
}

/**
 * Connects to a pcsd and checks its certificate before anything is sent.
 * @param pinned the accepted fingerprints; any certificate is accepted if undefined
 * @throws CertificateChanged, or the error of the connection
 */
export function connectPinned(
  { addr, port }: { readonly addr: string; readonly port: number },
  pinned: readonly string[] | undefined,
  signal: AbortSignal,
): Promise<{ readonly socket: TLSSocket; readonly fingerprint: string }> {
  return new Promise((resolve, reject) => {
    if (isLabCopy(process.env)) throw new Error('a copy of a cluster connects to no other host');
    const serverName = isIP(addr) === 0 ? { servername: addr } : {};
    const socket = connect({ host: addr, port: Number(port), rejectUnauthorized: false, ...serverName });
    const abort = () => socket.destroy(signal.reason);
    signal.addEventListener('abort', abort);
    socket.on('error', reject).once('secureConnect', () => {
      signal.removeEventListener('abort', abort);
      const fingerprint = fingerprintOf(socket.getPeerCertificate().raw);
      if (!pinned || pinned.includes(fingerprint)) resolve({ socket, fingerprint });
      else socket.destroy(new CertificateChanged(fingerprint));
    });
  });
}
