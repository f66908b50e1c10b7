/** One login on a host. Once it has failed, so does each of its requests. */
import { CibError } from '../../cib/result/error.js';
import { FrameError } from '../ipc/frame.js';
import type { Stream } from '../os/net/stream.js';
import { Channels } from './channels.js';
import { RELAY_GREETING } from './relay.js';
import { MARK, RemoteShell, type ShellReply } from './shell.js';
import { type Destination, type LoginKind, type Ssh, startSsh } from './ssh.js';

const NO_RELAY = `${MARK}no relay\n`;

/** The relay replaces the shell, which must never read its frames as commands. Without input, it only greets. */
const START_RELAY = `if [ "$(metronome relay </dev/null 2>/dev/null)" = '${RELAY_GREETING.trimEnd()}' ]
then exec metronome relay; else printf %s '${NO_RELAY}'; fi\n`;

export class Link {
  failure: CibError | undefined;
  /** `missing` if the host's release has none. */
  relay: Channels | 'missing' | undefined;
  private readonly ssh: Ssh;
  private shell: RemoteShell;
  private receive = (chunk: Buffer): void => this.shell.receive(chunk);
  private onFailure: ((error: CibError) => void) | undefined;

  constructor(
    private readonly destination: Destination,
    kind: LoginKind,
  ) {
    this.ssh = startSsh(
      destination,
      kind,
      (chunk) => this.receive(chunk),
      (error) => this.fail(error),
    );
    this.shell = new RemoteShell(this.ssh.write);
  }

  /** @throws CibError `ENOTCONN` */
  async request(script: string): Promise<ShellReply> {
    if (this.failure) throw this.failure;
    const reply = await this.shell.request(script);
    this.ssh.loggedIn();
    return reply;
  }

  /** Call while no request is pending. */
  startRelay(): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.failure) throw this.failure;
      let seen = Buffer.alloc(0);
      this.onFailure = reject;
      this.receive = (chunk) => {
        seen = Buffer.concat([seen, chunk]);
        const at = seen.indexOf(RELAY_GREETING);
        if (at >= 0) this.useRelay(seen.subarray(at + RELAY_GREETING.length));
        else if (seen.includes(NO_RELAY)) {
          this.relay = 'missing';
          this.receive = (more) => this.shell.receive(more);
        } else return;
        resolve();
      };
      this.ssh.write(START_RELAY);
    });
  }

  private useRelay(first: Buffer): void {
    const channels = new Channels(this.ssh.write, (chunk) => this.shell.receive(chunk));
    this.relay = channels;
    this.shell = new RemoteShell((text) => channels.toShell(text));
    this.receive = (chunk) => {
      try {
        channels.receive(chunk);
      } catch (error) {
        if (!(error instanceof FrameError)) throw error;
        this.close(new CibError('ENOTCONN', `invalid data from ${this.destination.host}: ${error.message}`));
      }
    };
    this.receive(first);
  }

  /** @throws CibError `ENOTCONN` also if the daemon does not run */
  async connect(daemon: string): Promise<{ stream: Stream; path: string }> {
    if (this.failure) throw this.failure;
    if (this.relay instanceof Channels) return this.relay.connect(daemon);
    const { host } = this.destination;
    const isOld = `${host} has no 'metronome relay' for this release: upgrade metronome there, or run crm on the node`;
    throw new CibError('ENOTCONN', this.relay === 'missing' ? isOld : undefined);
  }

  close(reason = new CibError('ENOTCONN')): void {
    this.fail(reason);
    this.ssh.close();
  }

  private fail(error: CibError): void {
    if (this.failure) return;
    this.failure = error;
    this.receive = () => {};
    this.onFailure?.(error);
    this.shell.fail(error);
    if (this.relay instanceof Channels) this.relay.fail(error);
  }
}
