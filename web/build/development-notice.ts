// The page that the development server shows in place of one that is not compiled yet, or that only a release build has.
import { languages } from '../src/ui/text/language.ts';
import { type Notice, pageWords } from './words.ts';
import { escaped } from './written.ts';

/** The response header that names the notice. */
export const NOTICE_HEADER = 'dlq-lab-notice';

/** Reloading keeps the address's query and fragment. A failed request means that the server is restarting. */
const reloadOnChange = (notice: Notice): string => `<script type="module">
for (;;) {
  await new Promise((resolve) => setTimeout(resolve, 500));
  const response = await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' }).catch(() => undefined);
  if (response && response.headers.get('${NOTICE_HEADER}') !== '${notice}') break;
}
location.reload();
</script>`;

export function noticePage(notice: Notice): string {
  const sections = languages.map((language) => {
    const { [notice]: words, mainLab } = pageWords[language].build;
    return `<section lang="${language}">
<h1>${escaped(words.title)}</h1>
<p>${escaped(words.next).replace(/`(.*?)`/g, '<code>$1</code>')}</p>
<a href="/?lang=${language}">${escaped(mainLab)}</a>
</section>`;
  });
  return `<!doctype html>
<html lang="th">
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escaped(languages.map((language) => pageWords[language].build[notice].title).join(' · '))}</title>
<link rel="icon" href="data:," />
<style>
html { color-scheme: light dark; font: 1rem/1.6 system-ui, sans-serif; }
main { display: flex; flex-wrap: wrap; gap: 2rem 3rem; max-width: 50rem; margin: 12vh auto 0; padding: 1rem; }
section { flex: 1 1 18rem; }
h1 { margin: 0; font-size: 1.3rem; }
a { display: inline-block; padding-block: 0.6rem; }
code { white-space: nowrap; }
</style>
<main>${sections.join('')}</main>
${notice === 'releaseOnly' ? '' : reloadOnChange(notice)}
</html>`;
}
