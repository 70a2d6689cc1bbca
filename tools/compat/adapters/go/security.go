package compat

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"os"
)

// Login has a user name and a password, or a token if the mechanism is OAUTHBEARER.
type Login struct {
	Mechanism, Username, Password, Token string
}

// TLS and SASL are the security options from the command line. Each is nil if it is not used.
var TLS, SASL = readSecurity()

func readSecurity() (*tls.Config, *Login) {
	var security struct {
		CAFile      string
		Certificate *struct{ CertFile, KeyFile string }
		SASL        *Login
	}
	if err := json.Unmarshal([]byte(os.Args[2]), &security); err != nil {
		panic(err)
	}
	if security.CAFile == "" {
		return nil, nil
	}
	config := &tls.Config{RootCAs: x509.NewCertPool()}
	config.RootCAs.AppendCertsFromPEM(Must(os.ReadFile(security.CAFile)))
	if files := security.Certificate; files != nil {
		config.Certificates = []tls.Certificate{Must(tls.LoadX509KeyPair(files.CertFile, files.KeyFile))}
	}
	return config, security.SASL
}

// Must ends the adapter if its setup has failed.
func Must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
