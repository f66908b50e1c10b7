/** Drives the web UI in Chromium. */
import { existsSync } from 'node:fs';
import type { Locator, Page } from 'playwright-core';

export const CHROMIUM = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole('button', { name, exact: true });

export function controlsOf(page: Page) {
  const dialog = page.getByRole('dialog');
  const panel = page.getByRole('complementary');
  const row = (id: string): Locator => page.locator(`tr:has(.name:text-is("${id}"))`);
  const press = async (name: string): Promise<void> => {
    await button(dialog, name).click();
    await dialog.waitFor({ state: 'hidden' });
  };
  const preview = async (line: string): Promise<void> => {
    await page.locator('.command-bar input').fill(line);
    await page.keyboard.press('Enter');
    await dialog.locator('.command').first().waitFor();
  };
  const go = (hash: string) => page.evaluate(`location.hash = '${hash}'`);
  const open = async (id: string): Promise<void> => {
    await go(`#/resource/${id}`);
    await panel.getByRole('heading', { level: 2, name: id }).waitFor();
  };
  return {
    page,
    dialog,
    panel,
    row,
    press,
    preview,
    go,
    open,
    bar: page.getByRole('region', { name: 'Draft' }),
    field: (name: string) => panel.locator(`input[name="parameter.${name}"]:visible`).first(),
    stage: (line: string) => preview(line).then(() => press('Add to draft')),
    async settings(id: string) {
      await open(id);
      await panel.getByRole('tab', { name: 'Settings' }).click();
      await panel.getByRole('region', { name: `Parameters of ${id}` }).waitFor();
    },
    /** The answer of a route, as text. */
    answer: (path: string) => page.evaluate<string>(`fetch('/page/${path}').then((reply) => reply.text())`),
  };
}
