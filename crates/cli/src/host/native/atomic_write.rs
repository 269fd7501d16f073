//! Replaces a file by renaming a complete temporary file over it.

use std::fs::{self, DirBuilder, File};
use std::io::{self, ErrorKind, Write as _};
use std::path::{self, Path};
use tempfile::NamedTempFile;

pub(super) fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let target = if path.is_symlink() { fs::canonicalize(path)? } else { path::absolute(path)? };
    let existing = match fs::metadata(&target) {
        Ok(metadata) if metadata.is_file() => Some(metadata),
        Ok(metadata) if metadata.is_dir() => return Err(ErrorKind::IsADirectory.into()),
        Ok(_) => return Err(ErrorKind::InvalidInput.into()),
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        Err(error) => return Err(error),
    };
    let directory = target.parent().ok_or(ErrorKind::InvalidInput)?;
    let file = if let Some(existing) = existing {
        let file = NamedTempFile::new_in(directory)?;
        #[cfg(unix)]
        {
            use std::os::unix::fs::{MetadataExt as _, fchown};
            // Only a privileged user may keep another user's ownership.
            let _ = fchown(&file, Some(existing.uid()), Some(existing.gid()));
        }
        file.as_file().set_permissions(existing.permissions())?;
        file
    } else {
        // A temporary file is private by default; a new file should follow the umask.
        tempfile::Builder::new().make_in(directory, |path| File::create_new(path))?
    };
    persist(file, bytes, &target)
}

pub(super) fn write_private(path: &Path, bytes: &[u8]) -> io::Result<()> {
    let directory = path.parent().ok_or(ErrorKind::InvalidInput)?;
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.recursive(true).create(directory)?;
    // A temporary file is private from its creation.
    persist(NamedTempFile::new_in(directory)?, bytes, path)
}

fn persist(mut file: NamedTempFile, bytes: &[u8], target: &Path) -> io::Result<()> {
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    file.persist(target)?;
    Ok(())
}
