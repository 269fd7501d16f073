// Operates the code lab from inside the page, which works under every browser's driver.
import { readFileSync } from 'node:fs';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

export function solutionOf(task: string, language: 'javascript' | 'python' = 'javascript'): string {
  const extension = language === 'python' ? 'py' : 'js';
  const stateMachine = language === 'python' ? 'crates/cli/tests/check/reference.py' : 'tests/code/lifecycle.js';
  return read(task === 'state-machine' ? stateMachine : `crates/tools/codecheck/exercises/${task}.solution.${extension}`);
}

export interface CheckResult {
  verdict: string;
  text: string;
  /** From the click to the verdict. */
  milliseconds: number;
}

/** Runs in the page: pastes the source into the editor, selects Check, and waits for the verdict. */
export async function checkInPage(source: string): Promise<CheckResult> {
  const tick = (milliseconds = 10) => new Promise((resolve) => setTimeout(resolve, milliseconds));
  async function find(selector: string): Promise<HTMLElement> {
    // Each search takes CPU time from the check, so the delay grows by 2% of the time waited.
    for (const since = performance.now(); ; await tick(10 + (performance.now() - since) / 50)) {
      const trees: ParentNode[] = [document];
      for (const tree of trees) {
        for (const element of tree.querySelectorAll<HTMLElement>('*')) {
          if (element.matches(selector)) return element;
          if (element.shadowRoot) trees.push(element.shadowRoot);
        }
      }
    }
  }
  const editor = await find('.cm-content');
  const modifier = navigator.platform.startsWith('Mac') ? 'metaKey' : 'ctrlKey';
  editor.dispatchEvent(new KeyboardEvent('keydown', { key: 'a', [modifier]: true }));
  editor.dispatchEvent(Object.assign(new Event('paste'), { clipboardData: { getData: () => source } }));
  await tick();
  const button = await find('[data-forward]');
  const start = performance.now();
  // Code that has just passed has no Check button, only the shortcut.
  if (button.dataset['action'] === 'check') button.click();
  else editor.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', [modifier]: true }));
  await tick();
  const result = await find('[data-verdict=passed], [data-verdict=failed], [data-verdict=could_not_check]');
  return { verdict: result.dataset['verdict'] ?? '', text: result.textContent, milliseconds: performance.now() - start };
}
