// Opens a lesson address that names a state of the main lab: adds that lab above the list, before any element starts.
const article = document.querySelector('article.lesson');

const needsLab = (): boolean => location.hash.includes('.lifecycle.') && !document.querySelector('dlq-lab[addressed]');

if (article && needsLab()) {
  const lab = document.createElement('dlq-lab');
  for (const [name, value] of Object.entries({ lab: 'lifecycle', addressed: '', bare: '', compact: '' })) lab.setAttribute(name, value);
  article.querySelector('#checklist')?.prepend(lab);
}

// A page makes no request once it is ready, so the lab needs a new page load.
addEventListener('hashchange', () => {
  if (!article || !needsLab()) return;
  scrollTo(0, 0);
  location.reload();
});
