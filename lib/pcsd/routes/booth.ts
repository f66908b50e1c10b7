import type { HttpResponse } from '../exchange.js';
import { BadRequest, type ItemResult, isFileName, putFiles } from '../files.js';
import { PATHS, type PcsdHost } from '../host.js';
import { dataJsonOf, dataOf, type Form, json, ok, type Routes, refused } from './route.js';

/** Booth configurations and keys. They require `full`, because configurations name programs and keys are secret. */

/** A booth instance's configuration, and its key if that is in the same directory. */
function boothFiles(form: Form, host: PcsdHost): HttpResponse {
  const name = form.get('name') || 'booth';
  if (!isFileName(name)) return refused('Invalid booth name');
  const text = host.read(`${PATHS.booth}/${name}.conf`)?.toString('utf8');
  if (text === undefined) return refused(`Config doesn't exist`);
  const key = [...text.matchAll(/^\s*authfile\s*=\s*["']?([^"'\n]+)/gm)].at(-1)?.[1]?.trim();
  const keyName = key?.startsWith(`${PATHS.booth}/`) ? key.slice(PATHS.booth.length + 1) : '';
  const data = isFileName(keyName) ? host.read(`${PATHS.booth}/${keyName}`)?.toString('base64') : undefined;
  const authfile = data === undefined ? { name: null, data: null } : { name: keyName, data };
  return json({ config: { name: `${name}.conf`, data: text }, authfile });
}

const isWritten = ({ code }: ItemResult): boolean => code === 'written' || code === 'rewritten';

/** Overwrites a configuration and its key. */
function setFiles(form: Form, host: PcsdHost): HttpResponse {
  const { config, authfile } = dataOf(form) as Record<string, object | undefined>;
  if (typeof config !== 'object') throw new BadRequest("file (key: config): should be 'Hash'");
  const files = new Map([['config', { ...config, type: 'booth_config', rewrite_existing: true }]]);
  if (authfile) files.set('authfile', { ...authfile, type: 'booth_authfile', rewrite_existing: true });
  const failed = [...putFiles(host, files)].filter(([, done]) => !isWritten(done));
  if (failed.length === 0) return ok('Booth configuration saved.');
  const reasons = failed.map(([name, { code, message }]) => `${name}: ${code}: ${message}`);
  return refused(`Unable to save booth configuration: ${reasons.join(';')}`);
}

/** Existing files are kept unless `rewrite_existing` is given. */
function saveFiles(form: Form, host: PcsdHost): HttpResponse {
  const list = dataJsonOf(form);
  if (!Array.isArray(list) || list.some((file) => typeof file !== 'object' || file === null)) {
    throw new BadRequest("should be 'Array'");
  }
  const files = list.map((file, at) => {
    const type = file.is_authfile ? 'booth_authfile' : 'booth_config';
    return [String(at), { ...file, type, rewrite_existing: form.has('rewrite_existing') }] as const;
  });
  const done = [...putFiles(host, new Map(files))].map(([at, result]) => ({
    name: String(list[Number(at)].name),
    result,
  }));
  const names = (wanted: (item: ItemResult) => boolean) =>
    done.filter(({ result }) => wanted(result)).map(({ name }) => name);
  const failed = done.filter(({ result }) => result.code === 'unexpected');
  return json({
    saved: names(isWritten),
    existing: names(({ code }) => code === 'conflict'),
    failed: Object.fromEntries(failed.map(({ name, result }) => [name, result.message])),
  });
}

export const BOOTH_ROUTES: Routes = {
  booth_get_config: { needs: 'full', run: boothFiles },
  booth_save_files: { needs: 'full', run: saveFiles },
  booth_set_config: { needs: 'full', run: setFiles },
};
