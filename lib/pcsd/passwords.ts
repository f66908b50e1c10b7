import { existsSync, readFileSync } from 'node:fs';
import { loadNative } from '../os/ffi/native.js';
import { startProgram } from '../os/processes/program.js';
import { commandFor } from '../os/processes/subdaemon.js';

export type CheckPassword = (user: string, password: string) => Promise<boolean>;

/** The argument that makes `pcsd` check one password and exit. */
export const LOGIN = 'login';
const LOGIN_TIMEOUT_MS = 30_000;

/** Runs in a child process, because a wrong password takes seconds and third-party PAM modules may crash. */
export const checkWithPam: CheckPassword = async (user, password) => {
  const [file, ...args] = commandFor('pcsd');
  const { METRONOME_ARGV0: _, ...env } = process.env;
  const input = JSON.stringify([user, password]);
  const end = await startProgram(file, [...args, LOGIN], {
    env,
    timeout: LOGIN_TIMEOUT_MS,
    input,
    stdout: 'diagnostics',
  }).ended;
  return end.kind === 'exited' && end.status === 0;
};

/**
 * The child process, which reads user and password from stdin.
 * @returns the exit status, 0 if they are valid
 */
export async function runLogin(): Promise<number> {
  const [user, password] = JSON.parse(readFileSync(0, 'utf8')) as [string, string];
  return (await authenticate(user, password)) ? 0 : 1;
}

/** The message style of a password prompt; see pam_conv(3). */
const PROMPT_ECHO_OFF = 1;
const CONVERSATION_ERROR = 19;
/** PAM services. The first that exists on this host is used. */
const SERVICES = ['pcsd', 'metronome', 'login'];

async function authenticate(user: string, password: string): Promise<boolean> {
  const native = await loadNative();
  const pam = native.load('libpam.so.0');
  const libc = native.load('libc.so.6');
  native.struct('pam_message', { msg_style: 'int', msg: 'const char *' });
  const response = native.struct('pam_response', { resp: 'void *', resp_retcode: 'int' });
  const converse = native.proto('int pam_converse(int count, void *messages, void *responses, void *data)');
  native.struct('pam_conv', { conv: native.pointer(converse), appdata_ptr: 'void *' });
  const start = pam.func(
    'int pam_start(const char *service, const char *user, const pam_conv *conv, _Out_ void **handle)',
  );
  // PAM frees the answers.
  const calloc = libc.func('void *calloc(size_t count, size_t size)');
  const strdup = libc.func('void *strdup(const char *text)');
  const callback = native.register((count: number, messages: unknown, responses: unknown) => {
    if (count !== 1) return CONVERSATION_ERROR;
    const message = native.decode(native.decode(messages, 'void *'), 'pam_message') as { msg_style: number };
    const reply = calloc(1, native.sizeof(response)) as unknown;
    if (message.msg_style === PROMPT_ECHO_OFF) {
      native.encode(reply, response, { resp: strdup(password), resp_retcode: 0 });
    }
    native.encode(responses, 'void *', reply);
    return 0;
  }, native.pointer(converse));
  const service = SERVICES.find((name) => existsSync(`/etc/pam.d/${name}`)) ?? 'other';
  const handle: [unknown] = [null];
  if (start(service, user, { conv: callback, appdata_ptr: null }, handle) !== 0) return false;
  const steps = ['pam_authenticate', 'pam_acct_mgmt'].map((name) => pam.func(`int ${name}(void *handle, int flags)`));
  return steps.every((step) => step(handle[0], 0) === 0);
}
