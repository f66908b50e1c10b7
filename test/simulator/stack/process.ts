import { CibError } from '../../../cib/result/error.js';
import type { Connection } from '../../../lib/clients/connection.js';
import type { Caller, DaemonService } from '../../../lib/ipc/service.js';
import type { ProcessEnd } from '../../../lib/os/processes/subdaemon.js';
import { Host } from '../host.js';
import { Lane } from '../network.js';
import type { Random } from '../random.js';

const KILLED: ProcessEnd = { kind: 'signalled', signal: 9, name: 'SIGKILL' };
const TERMINATED: ProcessEnd = { kind: 'signalled', signal: 15, name: 'SIGTERM' };

/** A daemon's process: it can die or hang while its machine runs on. */
export class Process extends Host {
  /** Its handler of SIGTERM, once it has installed one. */
  onStop: (() => void) | undefined;
  /** How it has ended. */
  end: ProcessEnd | undefined;
  hasHung = false;
  private readonly exitListeners: (() => void)[] = [];

  get hasFailed(): boolean {
    return this.end !== undefined && (this.end.kind !== 'exited' || this.end.status !== 0);
  }

  signal(signal: NodeJS.Signals): void {
    if (signal === 'SIGKILL') this.timeline.after(0, () => this.crash());
    else this.after(0, () => (this.onStop ? this.onStop() : this.finish(TERMINATED)));
  }

  exit(status: number): void {
    this.finish({ kind: 'exited', status });
  }

  override freeze(): void {
    this.hasHung = true;
    super.freeze();
  }

  onExit(listener: () => void): void {
    if (this.hasCrashed) listener();
    else this.exitListeners.push(listener);
  }

  override crash(): void {
    this.finish(KILLED);
  }

  private finish(end: ProcessEnd): void {
    this.end ??= end;
    super.crash();
    for (const listener of this.exitListeners.splice(0)) listener();
  }
}

/** A socket between two processes: ordered, sometimes slow, and closed when the server dies. */
export class Socket {
  readonly toServer: Lane;
  readonly toClient: Lane;
  private readonly unanswered = new Set<(error: CibError) => void>();
  private readonly closeListeners: (() => void)[] = [];
  private isClosed = false;

  constructor(client: Process, server: Process, random: Random) {
    this.toServer = new Lane(server, random, 0.01);
    this.toClient = new Lane(client, random, 0.01);
    server.onExit(() => this.toClient.send(() => this.close()));
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    for (const listener of this.closeListeners) listener();
    for (const reject of this.unanswered) reject(new CibError('ENOTCONN'));
  }

  onClosed(listener: () => void): void {
    this.closeListeners.push(listener);
  }

  /** @param serve runs in the server, and calls one of its arguments */
  call<Reply>(serve: (reply: (value: Reply) => void, fail: (error: unknown) => void) => void): Promise<Reply> {
    if (this.isClosed) return Promise.reject(new CibError('ENOTCONN'));
    return new Promise((resolve, reject) => {
      const back = (settle: () => void) =>
        this.toClient.send(() => {
          this.unanswered.delete(reject);
          settle();
        });
      this.unanswered.add(reject);
      this.toServer.send(() =>
        serve(
          (value) => back(() => resolve(value)),
          (error) => back(() => reject(error)),
        ),
      );
    });
  }
}

/** Connect to a daemon by its real protocol. Pids repeat between boots and hosts, as they do in containers. */
export function connect(
  client: Process,
  server: Process,
  service: DaemonService,
  random: Random,
  program = 'pacemaker-controld',
): Connection {
  const socket = new Socket(client, server, random);
  const listeners: ((event: unknown) => void)[] = [];
  const send = (event: object) =>
    socket.toClient.send(() => {
      for (const listener of listeners) listener(event);
    });
  const caller: Caller = { pid: 1, uid: 0, user: 'root', groups: [], privileged: true, program, send, sendData() {} };
  const hangUp = () => socket.toServer.send(() => service.gone?.(caller));
  client.onExit(hangUp);
  return {
    request: <Reply>(body: object) =>
      socket.call<Reply>((reply, fail) => {
        (async () => (await service.request(body, caller)) as Reply)().then(reply, fail);
      }),
    onEvent: (listener) => void listeners.push(listener),
    onClosed: (listener) => socket.onClosed(listener),
    send() {},
    onData() {},
    close() {
      listeners.length = 0;
      hangUp();
      client.after(0, () => socket.close());
    },
  };
}
