/** Concurrent requests to a POSIX shell, over its standard input and output. */
import { gunzipSync, gzipSync } from 'node:zlib';
import { CibError } from '../../cib/result/error.js';

export interface ShellReply {
  readonly status: number;
  readonly stdout: Buffer;
  readonly stderr: string;
}

/** Begins each line of ours. A login's startup files may print others. */
export const MARK = '\x1e';

/**
 * `reply ID` runs the function `request`. A line is shorter than PIPE_BUF, so those of concurrent replies do not mix.
 * The status comes last, so a reply that has it is complete.
 */
const PRELUDE = `PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin; LC_ALL=C; export PATH LC_ALL; cd /
reply() {
  { { errors=$( (request) 2>&1 >&3 3>&-); status=$?; } 3>&1; printf '\\0%s\\0%s' "$errors" $status; } </dev/null |
    gzip -1 | base64 -w 3000 | awk -v id=$1 '{ print "\\036" id " " $0; fflush() } END { print "\\036" id " " }'
}
`;

interface Pending {
  readonly parts: string[];
  resolve(reply: ShellReply): void;
  reject(error: CibError): void;
}

/** The start of a pipeline that prints these bytes. printf is built in, so they are in no command line. */
export const printing = (data: string | Uint8Array): string =>
  `printf %s ${gzipSync(data, { level: 1 }).toString('base64')} | base64 -d | gzip -d`;

export class RemoteShell {
  private readonly pending = new Map<string, Pending>();
  private nextId = 1;
  private partial = '';

  constructor(private readonly write: (text: string) => void) {
    write(PRELUDE);
  }

  /**
   * The shell parses a request to its end first, so one that is cut short does not run. A subshell starts it, so that
   * the jobs of a long session do not pile up as zombies.
   */
  request(script: string): Promise<ShellReply> {
    if (script.includes('\0')) return Promise.reject(new CibError('EINVAL', 'invalid argument: it contains NUL'));
    const id = String(this.nextId++);
    return new Promise((resolve, reject) => {
      this.pending.set(id, { parts: [], resolve, reject });
      this.write(`( { request() {\n${script}\n}; reply ${id}; } & )\n`);
    });
  }

  receive(chunk: Buffer): void {
    const lines = (this.partial + chunk.toString('latin1')).split('\n');
    this.partial = lines.pop() ?? '';
    for (const line of lines) {
      const [id = '', part = ''] = line.includes(MARK) ? line.slice(line.lastIndexOf(MARK) + 1).split(' ') : [];
      const request = this.pending.get(id);
      if (!request) continue;
      request.parts.push(part);
      if (part !== '') continue;
      this.pending.delete(id);
      const reply = decode(request.parts.join(''));
      if (reply) request.resolve(reply);
      else request.reject(new CibError('ECOMM', 'incomplete reply from the host, which needs gzip and base64'));
    }
  }

  fail(error: CibError): void {
    for (const request of this.pending.values()) request.reject(error);
    this.pending.clear();
  }
}

function decode(text: string): ShellReply | undefined {
  let bytes: Buffer;
  try {
    bytes = gunzipSync(Buffer.from(text, 'base64'));
  } catch {
    return undefined;
  }
  const last = bytes.lastIndexOf(0);
  const first = last > 0 ? bytes.lastIndexOf(0, last - 1) : -1;
  const status = bytes.toString('latin1', last + 1);
  if (first < 0 || !/^\d+$/.test(status)) return undefined;
  return { status: Number(status), stdout: bytes.subarray(0, first), stderr: bytes.toString('utf8', first + 1, last) };
}
