//go:build linux

package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// evict removes the files that match the patterns from the page cache, which needs no privileges.
func evict(patterns []string) {
	for _, pattern := range patterns {
		paths, err := filepath.Glob(pattern)
		check("list the files to evict", err)
		for _, path := range paths {
			// The broker may have removed a file since it was listed.
			if err := evictFile(path); !errors.Is(err, fs.ErrNotExist) {
				check("evict "+path+" from the page cache", err)
			}
		}
	}
}

// evictFile syncs the file first, because the kernel only drops pages that are not dirty.
func evictFile(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	if err := file.Sync(); err != nil {
		return err
	}
	return unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED)
}
